"""The other direction: the parameters of all other operations, sent along, change nothing."""

import json
import pathlib
import re

from .walk import samples

TABLES = pathlib.Path(__file__).parents[5] / "http-api/src/main/resources/coffer/http/wire/parameter"
# These make a request one to another operation.
SELECTORS = {"x-amz-copy-source", "?uploadId", "?partNumber", "?id"}


def table(name):
    """The node's table of parameters by operation."""
    text = (TABLES / f"{name}.properties").read_text().replace("\\\n", "")
    return {operation: set(names.split()) for operation, names in re.findall(r"^([\w*]+) =(.*)$", text, re.MULTILINE)}


def parameters(api, operation):
    """The shapes of an operation's parameters, by the names that the tables have. Of S3 only those outside the body."""
    shape = api.model.operation_model(operation).input_shape
    members = shape.members if shape else {}
    if api.protocol != "rest-xml":
        return members
    forms = {"header": str.lower, "headers": str.lower, "querystring": "?".__add__}
    return {forms[member.serialization["location"]](member.serialization["name"]): member
            for member in members.values() if member.serialization.get("location") in forms}


class Strays:
    """The parameters of the operations that a walk has scenes for.

    rows: the table by which the node hides parameters from operations and policies. KMS needs none, because it
    reads each request into a record of the operation's members.
    """

    def __init__(self, walk, rows):
        self.api, self.rows = walk.service.api, rows
        self.owners = {name: (operation, shape) for operation in walk.trials for name, shape in parameters(self.api, operation).items()}

    def problems(self, trial):
        operation, rows = trial.operation, self.rows or {}
        own = parameters(self.api, operation).keys() | rows.get("*", set())
        row = rows.get(operation, set()) | rows.get("*", set())
        refused = {name for name in row if name.startswith("!")}
        if self.rows is not None and row - refused != own:
            yield f"The table of parameters and the model differ for {operation} in {sorted((row - refused) ^ own)}."
        strays = self.owners.keys() - own - {name[1:] for name in refused} - SELECTORS
        for in_query in (False, True):
            some = sorted(name for name in strays if name.startswith("?") == in_query)
            if some and self.influence(trial, some):
                yield f"{operation} is influenced by {[name for name in some if self.influence(trial, [name])]}."

    def influence(self, trial, names):
        """Whether parameters change the outcome. To refuse one as unknown is no influence."""
        usual = trial.usual
        answer, outcome = trial.outcome(edit=lambda message: add(self.api, message, {name: self.owners[name] for name in names}))
        return usual.differs(outcome) and "no such subresource or parameter" not in answer.text


def add(api, message, strays):
    for name, (operation, shape) in strays.items():
        value = samples(shape)[0]
        if api.protocol == "query":
            message["body"] = {**api.serialize(operation, {name: value})["body"], **message["body"]}
        elif api.protocol == "json":
            message["body"] = json.dumps(json.loads(api.serialize(operation, {name: value})["body"]) | json.loads(message["body"]))
        elif name.startswith("?"):
            message["query_string"] = {**(message["query_string"] or {}), name[1:]: "1"}
        else:
            message["headers"][name + "a" * name.endswith("-")] = value if isinstance(value, str) else "1"
