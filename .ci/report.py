"""Compares the JUnit reports of a build with the tests that the sources declare.

A test that is tagged, disabled, misnamed or filtered by a POM may leave no trace in the reports.
Starting from the sources finds all of these in the same way as a skipped test.

It also shows where the time went, and enforces the budget of server starts.

Usage, in the root of a checkout: report.py BUILD_EXIT_STATUS USAGE_FILE [MAVEN_ARGUMENT...]
"""

import json
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Literal, NamedTuple
from xml.etree import ElementTree

from usage import SERVERS, TEST_JVM, Usage, by_class, no_usage

EXCLUSIONS = Path(".ci/excluded-tests.txt")
REFERENCE_DATA = "../shared"
REFERENCE_DATA_TESTS = Path(".ci/reference-data-tests.txt")
BUDGET = Path(".ci/server-budget.txt")
CLASSES_SHOWN = 30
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


def sources(module: Path) -> Iterator[tuple[str, str]]:
    """Yields the name and the text of each class of the tests."""
    root = module / "src/test/java"
    for file in root.rglob("*.java"):
        yield ".".join(file.relative_to(root).with_suffix("").parts), file.read_text("utf-8")


def declared_tests(classes: dict[str, str]) -> Iterator[str]:
    for name, text in classes.items():
        for method in TEST_METHOD.findall(NOT_CODE.sub("", text)):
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


def entries_of(file: Path) -> dict[str, str]:
    """Returns the reason of each entry."""
    entries = (line.strip().partition(" ") for line in file.read_text("utf-8").splitlines())
    return {name: reason for name, _, reason in entries if name and not name.startswith("#")}


def omitted(declared: set[str], results: list[Case]) -> set[str]:
    """Returns the tests that did not run, or of which a case was skipped."""
    skipped = {it.test for it in results if it.outcome == "skipped"}
    return (declared - {it.test for it in results}) | skipped


def class_of(test: str) -> str:
    return test.partition("#")[0]


def is_listed(test: str, entries: dict[str, str]) -> bool:
    return test in entries or class_of(test) in entries


def invalid_entries(file: Path, declared: set[str]) -> Iterator[str]:
    known = declared | {class_of(it) for it in declared}
    for name, reason in entries_of(file).items():
        if name not in known:
            yield f"{name} is listed in {file}, but does not exist"
        elif not reason:
            yield f"{name} is listed in {file} without a reason"


def violations(classes: dict[str, str], declared: set[str], missing: set[str]) -> Iterator[str]:
    allowed = entries_of(EXCLUSIONS)
    readers = entries_of(REFERENCE_DATA_TESTS)
    if not Path(REFERENCE_DATA).exists():
        allowed |= readers
    for test in sorted(missing):
        if not is_listed(test, allowed):
            yield f"{test} did not run, and is not listed in {EXCLUSIONS}"
    yield from invalid_entries(EXCLUSIONS, declared)
    yield from invalid_entries(REFERENCE_DATA_TESTS, declared)
    # Otherwise, a new test would fail only for those who lack the data.
    listed = {class_of(it) for it in readers}
    for name, text in sorted(classes.items()):
        if f'"{REFERENCE_DATA}' in text and name not in listed:
            yield f"{name} reads {REFERENCE_DATA}, but is not listed in {REFERENCE_DATA_TESTS}"


def print_tests_without_data(missing: set[str]) -> None:
    if not Path(REFERENCE_DATA).exists():
        readers = entries_of(REFERENCE_DATA_TESTS)
        print(f"These tests did not run, because the directory {REFERENCE_DATA} does not exist:")
        for test in sorted(it for it in missing if is_listed(it, readers)):
            print(f"  {test}")


def print_usage(usage: Usage, suites: dict[Path, ElementTree.Element]) -> None:
    """A class is charged for its JVM and the processes that it starts, but not for fixtures."""
    ends: dict[str, list[tuple[float, str]]] = {}
    elapsed: dict[str, str] = {}
    for file, suite in suites.items():
        name = suite.get("name", "")
        elapsed[name] = f"{float(suite.get('time', '0')):.0f}"
        for command in suite.iterfind("properties/property[@name='sun.java.command']"):
            for jar in TEST_JVM.findall(command.get("value", "")):
                # A report is written when its class ends.
                ends.setdefault(jar, []).append((file.stat().st_mtime, name))
    samples = [(owner, *it) for owner, some in usage["seconds"].items() for it in some]
    seconds = by_class(samples, ends)
    starts = {
        kind: by_class([(owner, moment, 1) for owner, moment in some], ends)
        for kind, some in usage["starts"].items()
    }
    shown = {*list(seconds)[:CLASSES_SHOWN], *starts[SERVERS]}
    print(
        f"The {CLASSES_SHOWN} most expensive classes and fixtures, and all that started a server:"
    )
    print(" CPU s  elapsed s", *starts, sep="  ")
    for name in sorted(shown, key=lambda it: -seconds.get(it, 0)):
        counts = (f"{some.get(name, 0):{len(kind)}.0f}" for kind, some in starts.items())
        print(f"{seconds.get(name, 0):6.0f}  {elapsed.get(name, ''):>9}", *counts, name, sep="  ")
    print("Started:", ", ".join(f"{len(some)} {kind}" for kind, some in usage["starts"].items()))


def budget_violations(usage: Usage) -> Iterator[str]:
    (budget,) = map(int, entries_of(BUDGET))
    if (started := len(usage["starts"][SERVERS])) > budget:
        yield f"{started} servers were started, but {BUDGET} allows {budget}; use a shared fixture"


def main(build_status: int, usage: Usage, maven_arguments: list[str]) -> int:
    found = list(modules(Path()))
    by_module = [dict(sources(module)) for module in found]
    declared = {test for classes in by_module for test in declared_tests(classes)}
    reports = [file for module in found for file in module.glob("target/*-reports/TEST-*.xml")]
    suites = {file: ElementTree.parse(file).getroot() for file in reports}
    results = [case for suite in suites.values() for case in cases(suite)]

    print_usage(usage, suites)
    print_traces(list(suites.values()))
    failures = [f"{it.test} failed" for it in results if it.outcome == "failed"]
    missing = omitted(declared, results)
    if build_status == 0:
        print_tests_without_data(missing)
        classes = {name: text for some in by_module for name, text in some.items()}
        failures += violations(classes, declared, missing)
        if not usage["starts"][SERVERS]:
            failures.append("No server was counted; adapt .ci/usage.py to the command line")
    elif not failures:
        failures.append("A stage failed; see its output above")
    # The long profile repeats the trials that kill servers hundreds of times.
    if "-Plong" not in maven_arguments:
        failures += budget_violations(usage)
    for failure in failures:
        print(failure)
    passed = sum(it.outcome == "passed" for it in results)
    print(f"{passed} passed, {len(failures)} failed, {len(missing)} skipped")
    return 1 if failures else 0


if __name__ == "__main__":
    # The file is empty if the first stage failed before the observer had started.
    text = Path(sys.argv[2]).read_text()
    sys.exit(main(int(sys.argv[1]), json.loads(text) if text else no_usage(), sys.argv[3:]))
