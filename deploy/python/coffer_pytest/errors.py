"""The errors of this package."""


class LabError(Exception):
    """The lab did not start, or could not do what a test asked for."""


class IsolationError(Exception):
    """A test tried to reach AWS. It is no OSError, because clients would retry that or hide it."""
