"""How passwords are kept."""

from django.contrib.auth.hashers import Argon2PasswordHasher


class OwaspArgon2(Argon2PasswordHasher):
    """Argon2id with the first of OWASP's recommended strengths. Django's takes ten times as long: a hundred people who
    sign in at 8:30 would stop everyone else's work (deploy/sign-in.md)."""

    memory_cost = 19 * 1024
    time_cost = 2
    parallelism = 1
