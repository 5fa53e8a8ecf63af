"""The routes and background tasks that the node has, compared with the table."""

import functools
import pathlib
import re

from model_walk.walk import matches

from .table import UPKEEP, Excepted, Proven

CHECKOUT = pathlib.Path(__file__).parents[5]
# The folders of the product's modules.
MODULES = [pom.parent for top in ("kms-actor", "http-api", "node") for at in ("", "*/") for pom in (CHECKOUT / top).glob(at + "pom.xml")]
# What the gateway calls requests that have a table of their own, or no route.
SERVICES = {"SQS", "KMS", "STS", "CloudTrail", "Admin", "Console", "Health", "None"}
REPEATED = re.compile(r'(?:\bevery|\.onDemand|\.once|(?:orkers|tasks)(?:\(\))?\s*\.add)'
                      r'\((?:(?:[^";{]|\("[^"]*"\))*?,)?\s*"([^"]+)"')
THREAD = re.compile(r"Thread\.of(Virtual|Platform)|new Thread\(|startVirtualThread|(schedule|startTimer)(With|At)Fixed"
                    r"|orkers\s*\.(add|every|once|onDemand)\(")


@functools.cache
def sources():
    """The texts of the node's classes by PACKAGE/CLASS. Commands are clients, or work on a folder."""
    return {str(file.relative_to(root).with_suffix("")): file.read_text()
            for root in (module / "src/main/java/coffer" for module in MODULES) for file in root.rglob("*.java")
            if not file.is_relative_to(root / "node/cli") and not file.is_relative_to(root / "node/importer")}


def column(page, heading, number):
    section = (CHECKOUT / "docs/reference" / page).read_text().split(f"# {heading}\n")[1]
    table = re.search(r"(?m)(^\|.*\n)+", section)[0]
    return [row.split("|")[number].strip() for row in table.splitlines()[2:]]


def served(classes):
    """Services and operations. Other tests keep the tables of the reference pages equal to those of the code."""
    def operations(page, number, heading="Operations"):
        return ", ".join(column(page, heading, number)).split(", ")

    http = "".join(text for name, text in classes.items() if name.startswith("http/"))
    beside_the_table = set(re.findall(r'(?:responses\.respond|\.operation)\(\s*"(\w+)"', http)) - SERVICES
    found = {
        "s3": beside_the_table.union(
            *(operations("s3-api.md", 1, heading) for heading in ("Buckets", "Objects", "Configurations that are always empty"))),
        "s3control": operations("s3-control-api.md", 1),
        "kms": operations("kms-api.md", 2),
        "iam": operations("iam-api.md", 2),
        "sts": operations("sts-api.md", 1),
        "sqs": re.findall(r"\w+", " ".join(re.findall(r'case ("[^>]*) ->(?!\s*throw)', classes["http/sqs/SqsEndpoint"]))),
        "cloudtrail": re.findall(r'(?:OPERATION =|case) "(\w+)"', classes["http/observe/trail/TrailEndpoint"]),
        "pages": re.findall(r'"(/-/[\w-]+)', http),
    }
    return {f"{service} {name}" for service, names in found.items() for name in names}


def route_problems(routes, classes):
    listed, found = {f"{route.service} {route.operation}" for route in routes}, served(classes)
    return [f"{name} is not in effects/table.py." if name in found else f"{name} is not served." for name in sorted(listed ^ found)]


def started(classes):
    for name, text in classes.items():
        repeated = [f"{name}:{task.replace(' ', '-')}" for task in REPEATED.findall(text)]
        if repeated or THREAD.search(text):
            yield from repeated or [name]


def task_problems(tasks, classes):
    found, listed = sorted(started(classes)), " ".join(tasks)
    return ([f"{name} is not in effects/table.py." for name in found if not matches(name, listed)]
            + [f"{pattern} starts no task." for pattern in listed.split() if not any(matches(name, pattern) for name in found)])


def crash_problems(tasks, counted, uncounted, classes):
    """Work for an account must not be resumed for ever if it ends its node."""
    listed = " ".join([*counted.values(), *uncounted.values()]).split()
    acting = " ".join(names for names, effects in tasks.items() if set(effects.values()) - {UPKEEP}).split()
    counting = {name for name, text in classes.items() if re.search(r"crashes(\(\))?\s*\.(begin|run)\(", text)}
    return ([f"{name} is neither counted nor excused." for name in acting if name not in listed]
            + [f"{name} is not in COUNTED." if name in counting else f"{name} counts no crashes."
               for name in sorted(counting ^ set(counted))])


def excuse_problems(guards):
    """An exception needs its row in the manual, and a proof its test."""
    rows = column("permissions.md", "Exceptions", 1)
    tests = "".join(file.read_text() for module in MODULES for pattern in ("java/**/*.java", "python/*.py")
                    for file in module.glob("src/test/" + pattern))
    return ([f"The manual has no exception {guard.row}." for guard in guards
             if isinstance(guard, Excepted) and not any(row.startswith(guard.row) for row in rows)]
            + [f"There is no test {guard.test}." for guard in guards if isinstance(guard, Proven) and f" {guard.test}(" not in tests])
