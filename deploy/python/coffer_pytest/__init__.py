"""Coffer for pytest: the fixture `coffer` gives a test its own S3, KMS, IAM, STS and SQS, with faults and a movable clock."""

from coffer_pytest.errors import IsolationError, LabError
from coffer_pytest.lab import Fault, Lab

__all__ = ["Fault", "IsolationError", "Lab", "LabError"]
