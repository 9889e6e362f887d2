"""Compares the JUnit reports of a build with the tests that the sources declare.

A test that is tagged, disabled, misnamed or filtered by a POM may leave no trace in the reports.
Starting from the sources finds all of these in the same way as a skipped test.

Usage, in the root of a checkout: report.py BUILD_EXIT_STATUS
"""

import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Literal, NamedTuple
from xml.etree import ElementTree

EXCLUSIONS = Path(".ci/excluded-tests.txt")
SLOWEST_SHOWN = 30
TRACES_SHOWN = 5
TRACE_LINES = 12
TRACE_COLUMNS = 300
FAILURE_TAGS = {"failure", "error", "flakyFailure", "flakyError"}

# Comments and literals may contain Java code that is not a test of this build.
NOT_CODE = re.compile(
    r'"""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])+\'|//[^\n]*|/\*.*?\*/', re.DOTALL
)
# The method's name is the first word before a parenthesis that is not the name of an annotation.
TEST_METHOD = re.compile(
    r"@(?:[\w.]+\.)?(?:\w*Test|TestFactory|TestTemplate)\b.*?(?<![@\w.])(\w+)\(", re.DOTALL
)

Outcome = Literal["passed", "failed", "skipped"]


class Case(NamedTuple):
    """One invocation of a test, which is named CLASS#METHOD."""

    test: str
    outcome: Outcome


def modules(root: Path) -> Iterator[Path]:
    """Yields the directories that have a POM, except the templates in source directories."""
    for directory, children, files in os.walk(root):
        children[:] = set(children) - {"src", "target", "node_modules", ".git"}
        if "pom.xml" in files:
            yield Path(directory)


def declared_tests(module: Path) -> Iterator[str]:
    sources = module / "src/test/java"
    for file in sources.rglob("*.java"):
        name = ".".join(file.relative_to(sources).with_suffix("").parts)
        for method in TEST_METHOD.findall(NOT_CODE.sub("", file.read_text("utf-8"))):
            yield f"{name}#{method}"


def cases(suite: ElementTree.Element) -> Iterator[Case]:
    for case in suite.iter("testcase"):
        outer_class = case.get("classname", "").partition("$")[0]
        method = re.split(r"\W", case.get("name", ""))[0]
        children = {child.tag for child in case}
        outcome: Outcome = "passed"
        if children & FAILURE_TAGS:
            outcome = "failed"
        elif "skipped" in children:
            outcome = "skipped"
        yield Case(f"{outer_class}#{method}", outcome)


def print_traces(suites: list[ElementTree.Element]) -> None:
    """Repeats the first failures, because a CI service may keep only the end of the output."""
    failures = [it for suite in suites for it in suite.iter() if it.tag in FAILURE_TAGS]
    for failure in failures[:TRACES_SHOWN]:
        for line in "".join(failure.itertext()).splitlines()[:TRACE_LINES]:
            print(f"  {line[:TRACE_COLUMNS]}")


def exclusions(text: str) -> dict[str, str]:
    """Returns the reason of each entry."""
    entries = (line.strip().partition(" ") for line in text.splitlines())
    return {name: reason for name, _, reason in entries if name and not name.startswith("#")}


def omitted(declared: set[str], results: list[Case]) -> set[str]:
    """Returns the tests that did not run, or of which a case was skipped."""
    skipped = {it.test for it in results if it.outcome == "skipped"}
    return (declared - {it.test for it in results}) | skipped


def class_of(test: str) -> str:
    return test.partition("#")[0]


def violations(declared: set[str], missing: set[str], allowed: dict[str, str]) -> Iterator[str]:
    for test in sorted(missing):
        if test not in allowed and class_of(test) not in allowed:
            yield f"{test} did not run, and is not listed in {EXCLUSIONS}"
    known = declared | {class_of(it) for it in declared}
    for name, reason in allowed.items():
        if name not in known:
            yield f"{name} is listed in {EXCLUSIONS}, but does not exist"
        elif not reason:
            yield f"{name} is listed in {EXCLUSIONS} without a reason"


def main(build_status: int) -> int:
    found = list(modules(Path()))
    declared = {test for module in found for test in declared_tests(module)}
    reports = [file for module in found for file in module.glob("target/*-reports/TEST-*.xml")]
    suites = [ElementTree.parse(file).getroot() for file in reports]
    results = [case for suite in suites for case in cases(suite)]

    print("Slowest test classes, in seconds:")
    times = [(float(it.get("time", "0")), it.get("name", "")) for it in suites]
    for seconds, name in sorted(times, reverse=True)[:SLOWEST_SHOWN]:
        print(f"{seconds:7.0f}  {name}")

    print_traces(suites)
    failures = [f"{it.test} failed" for it in results if it.outcome == "failed"]
    missing = omitted(declared, results)
    if build_status == 0:
        failures += violations(declared, missing, exclusions(EXCLUSIONS.read_text("utf-8")))
    elif not failures:
        failures.append("A stage failed; see its output above")
    for failure in failures:
        print(failure)
    passed = sum(it.outcome == "passed" for it in results)
    print(f"{passed} passed, {len(failures)} failed, {len(missing)} skipped")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1])))
