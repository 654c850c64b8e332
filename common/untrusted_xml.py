"""Read the XML in an upload, refusing what lets a short text take minutes or gigabytes to read."""

from xml.parsers import expat

from django.core.exceptions import ValidationError

LONGEST_NAMESPACE = 300


def parser(*, refusal):
    """An expat parser that raises ValidationError(`refusal`) for entities, default attributes and long namespaces.
    defusedxml stops only the first of these."""

    def refuse(*_):
        raise ValidationError(refusal)

    def check_doctype(name, system_id, public_id, has_declarations):
        if has_declarations:
            refuse()

    def check_namespace(prefix, address):
        if len(address or "") > LONGEST_NAMESPACE:  # it's repeated in the name of every element
            refuse()

    made = expat.ParserCreate(namespace_separator="}", intern=None)
    made.StartDoctypeDeclHandler = check_doctype
    made.StartNamespaceDeclHandler = check_namespace
    made.SkippedEntityHandler = refuse
    return made
