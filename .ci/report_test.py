"""Runs report.py on a checkout that has one test class."""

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


def seeded(content=""):
    return f'<testcase classname="a.ATest" name="seeded(int)[1]">{content}</testcase>'


def report(cases, excluded="", build_status=0):
    files = {
        "m/pom.xml": "",
        "m/src/test/java/a/ATest.java": SOURCE,
        "m/target/surefire-reports/TEST-a.ATest.xml": f"<testsuite>{cases}</testsuite>",
        ".ci/excluded-tests.txt": excluded,
    }
    with tempfile.TemporaryDirectory() as root:
        for name, content in files.items():
            Path(root, name).parent.mkdir(parents=True, exist_ok=True)
            Path(root, name).write_text(content)
        script = Path(__file__).resolve().with_name("report.py")
        command = [sys.executable, script, str(build_status)]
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


if __name__ == "__main__":
    unittest.main()
