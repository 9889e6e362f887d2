"""Runs report.py on a checkout that has one test class."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = '''
final class ATest {
    String text = """
        @Test void inATextBlock() {}
        """;
    char quote = '"';
    // @Test void inAComment() {}
    @Test
    void plain() {}

    @ParameterizedTest(name = "seed({0})")
    @Tag("long")
    @ValueSource(ints = {1, 2})
    void seeded(int seed) {}
}
'''
PLAIN = '<testcase classname="a.ATest" name="plain"/>'
JAR = "surefirebooter-2027_3.jar"
NEEDS_DATA = {".ci/reference-data-tests.txt": "a.ATest#seeded It needs examples."}
HAS_DATA = {"../shared/README.md": ""}


def seeded(content=""):
    return f'<testcase classname="a.ATest" name="seeded(int)[1]">{content}</testcase>'


def report(cases, excluded="", build_status=0, servers=1, arguments=(), files=None):
    starts = {"servers": [[JAR, 1]] * servers, "cold kernels": [], "slices": [["", 1]]}
    suite = f"""<testsuite name="a.ATest" time="9.2">
        <properties><property name="sun.java.command" value="/m/{JAR} /m"/></properties>
        {cases}</testsuite>"""
    files = {
        "m/pom.xml": "",
        "m/src/test/java/a/ATest.java": SOURCE,
        "m/target/surefire-reports/TEST-a.ATest.xml": suite,
        ".ci/excluded-tests.txt": excluded,
        ".ci/reference-data-tests.txt": "",
        ".ci/server-budget.txt": "# The limit.\n2\n",
        "usage.json": json.dumps({"starts": starts, "seconds": {JAR: [[1, 3.5], [2, 3.5]]}}),
        **(files or {}),
    }
    with tempfile.TemporaryDirectory() as parent:
        root = Path(parent, "checkout")
        for name, content in files.items():
            Path(root, name).parent.mkdir(parents=True, exist_ok=True)
            Path(root, name).write_text(content)
        script = Path(__file__).resolve().with_name("report.py")
        command = [sys.executable, "-B", script, str(build_status), "usage.json", *arguments]
        return subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)


class ReportTest(unittest.TestCase):
    def expect(self, result, status, text):
        self.assertIn(text, result.stdout, result.stderr)
        self.assertEqual(result.returncode, status)

    def test_a_build_that_runs_every_test_passes(self):
        self.expect(report(PLAIN + seeded()), 0, "2 passed, 0 failed, 0 skipped")

    def test_a_test_without_a_report_fails(self):
        self.expect(report(PLAIN), 1, "a.ATest#seeded did not run")

    def test_one_skipped_case_fails(self):
        self.expect(report(PLAIN + seeded() + seeded("<skipped/>")), 1, "#seeded did not run")

    def test_a_test_that_passes_only_when_it_is_repeated_fails(self):
        self.expect(report(PLAIN + seeded("<flakyFailure/>")), 1, "#seeded failed")

    def test_a_listed_method_or_class_may_be_omitted(self):
        for name in ("a.ATest", "a.ATest#seeded"):
            self.expect(report(PLAIN, f"{name} It is slow."), 0, "1 passed, 0 failed, 1 skipped")

    def test_the_summary_repeats_the_cause_of_a_failure(self):
        self.expect(report(PLAIN + seeded("<failure>expected 2</failure>")), 1, "expected 2")

    def test_a_listed_test_must_not_fail(self):
        self.expect(report(PLAIN + seeded("<error/>"), "a.ATest Slow."), 1, "#seeded failed")

    def test_an_entry_needs_a_reason_and_an_existing_test(self):
        self.expect(report(PLAIN, "a.ATest#seeded"), 1, "without a reason")
        self.expect(report(PLAIN + seeded(), "a.ATest#seed Slow."), 1, "does not exist")

    def test_a_failed_build_fails_although_all_tests_passed(self):
        self.expect(report(PLAIN + seeded(), build_status=1), 1, "2 passed, 1 failed")

    def test_without_the_reference_data_its_tests_are_named_and_may_be_skipped(self):
        result = report(PLAIN + seeded("<skipped/>"), files=NEEDS_DATA)
        self.expect(result, 0, "../shared does not exist:\n  a.ATest#seeded\n1 passed, 0 failed")

    def test_without_the_reference_data_other_tests_must_still_run(self):
        self.expect(report(seeded(), files=NEEDS_DATA), 1, "a.ATest#plain did not run")

    def test_with_the_reference_data_its_tests_must_run(self):
        result = report(PLAIN + seeded("<skipped/>"), files=NEEDS_DATA | HAS_DATA)
        self.expect(result, 1, "a.ATest#seeded did not run")

    def test_a_class_that_reads_the_reference_data_must_be_listed(self):
        reader = {"m/src/test/java/a/ATest.java": SOURCE + '// "../shared/data"'}
        self.expect(report(PLAIN + seeded(), files=reader | HAS_DATA), 1, "a.ATest reads ../shared")
        self.expect(report(PLAIN + seeded(), files=reader | NEEDS_DATA), 0, "0 failed")

    def test_a_class_is_shown_with_its_times_and_starts(self):
        result = report(PLAIN + seeded(), servers=2)
        self.assertRegex(result.stdout, r"\n +7 +9 +2 +0 +0  a.ATest\n")
        self.expect(result, 0, "Started: 2 servers, 0 cold kernels, 1 slices")

    def test_more_servers_than_the_budget_fail_except_in_the_long_profile(self):
        self.expect(report(PLAIN + seeded(), servers=3), 1, "3 servers were started")
        self.expect(report(PLAIN + seeded(), servers=3, arguments=["-Plong"]), 0, "0 failed")

    def test_the_budget_is_not_met_by_counting_nothing(self):
        self.expect(report(PLAIN + seeded(), servers=0), 1, "No server was counted")

    def test_a_stage_may_fail_before_the_observer_has_started(self):
        self.expect(report("", build_status=1, files={"usage.json": ""}), 1, "A stage failed")


if __name__ == "__main__":
    unittest.main()
