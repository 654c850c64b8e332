"""What people's own organisations say about them when they sign in with OpenID Connect, and what of it counts."""

from allauth.socialaccount.models import SocialAccount, SocialLogin
from django.conf import settings

from accounts.models import User


def claims_of(sociallogin):
    """What the organisation says of the person. Its signed token has the last word."""
    said = sociallogin.account.extra_data
    return {**said.get("userinfo", {}), **said.get("id_token", {})}


def name_of(sociallogin):
    """What the organisation calls the person; empty if it doesn't say."""
    return str(claims_of(sociallogin).get("name", ""))[: User._meta.get_field("name").max_length]


def address_of(sociallogin):
    """The email address that is known to be the person's own; empty if the organisation doesn't vouch for it.

    Entra ID vouches for the domain with `xms_edov`. Its `email` alone is whatever an administrator of any directory
    typed. Google vouches for good only where the address belongs to an organisation, which `hd` names.
    """
    claims = claims_of(sociallogin)
    is_vouched_for = any(str(claims.get(name)).lower() in {"true", "1"} for name in ("email_verified", "xms_edov"))
    is_private = claims.get("iss") == "https://accounts.google.com" and "hd" not in claims
    return claims.get("email", "") if is_vouched_for and not is_private else ""


def belongs_to_organisation(sociallogin):
    """Whether the account has an address of the organisation's own. Its provider may sign in anyone, as Google does."""
    address = address_of(sociallogin)
    return bool(address) and may_vouch_for(address, sociallogin)


def may_vouch_for(address, sociallogin):
    """Whether `address` is in one of the organisation's `domains`; any is, if the settings name none. Otherwise whoever
    runs the directory of one school could sign in as anyone at the council."""
    domains = sociallogin.account.get_provider().app.settings["domains"]
    return not domains or address.rpartition("@")[2].lower() in map(str.lower, domains)


def has_connected(address):
    """Whether the person at `address` has connected an account of an organisation that can still sign people in."""
    theirs = SocialAccount.objects.filter(user__email=User.objects.normalize_email(address))
    return theirs.filter(provider__in=_providers()).exists()


def is_first_account_of(user, sociallogin):
    """Whether `user` is active and has connected no account, and this one has their address and is nobody's yet."""
    account = sociallogin.account
    return (
        user.is_active
        and User.objects.normalize_email(address_of(sociallogin)) == user.email
        and not has_connected(user.email)
        and not SocialAccount.objects.filter(provider=account.provider, uid=account.uid).exists()
    )


def has_address(account, address, *, instead_of):
    """Whether the organisation vouches that `account` has `address`, and no longer knows it by the other one."""
    login = SocialLogin(account=account)
    has_it = belongs_to_organisation(login) and address_of(login).lower() == address.lower()
    return has_it and instead_of.lower() not in addresses_at(account)


def accounts_of(user):
    """The connected accounts of `user` at the organisations that can still sign people in."""
    return user.socialaccount_set.filter(provider__in=_providers())


def name_of_provider(account):
    """What the sign-in page calls the organisation of `account`."""
    return account.get_provider().app.name


def _providers():
    return [organisation["provider_id"] for organisation in settings.ORGANISATIONS]


def has_confirmed_two_steps(sociallogin):
    """Whether the person has just used a second factor of their organisation, as its `two_steps` claim says: the
    standard's `amr=mfa`, or another that the settings name."""
    name, _, value = sociallogin.account.get_provider().app.settings["two_steps"].partition("=")
    found = claims_of(sociallogin).get(name)
    return value in found if isinstance(found, list) else value == found


def has_second_factor(user):
    """Whether `user` used a second factor when they last signed in at one of their organisations. One query."""
    return bool(accounts_with_second_factor(user))


def accounts_with_second_factor(user):
    """Those with which `user` used one when they last signed in there."""
    return [account for account in accounts_of(user) if has_confirmed_two_steps(SocialLogin(account=account))]


def addresses_at(account):
    """The addresses that a connected `account` had when it was last used, even if nobody vouches for them."""
    claims = claims_of(SocialLogin(account=account))
    said = (str(claims[name]).lower() for name in ("email", "preferred_username") if claims.get(name))
    return list(dict.fromkeys(said))
