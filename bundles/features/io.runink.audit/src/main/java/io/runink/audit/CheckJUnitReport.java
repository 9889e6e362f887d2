package io.runink.audit;

import io.runink.service.ProblemDetail;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckReport;
import io.runink.service.workspace.WorkspaceCheck.CheckResult;
import io.runink.service.workspace.WorkspaceCheck.CheckStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes the results of a workspace check as JUnit XML, with one suite for each kind. Report
 * viewers link a test case to the source by its attributes {@code file} and {@code line}.
 */
final class CheckJUnitReport {

    private final StringBuilder xml = new StringBuilder();

    /** GitLab shows only one of several test cases that have the same names. */
    private final Map<String, Integer> names = new HashMap<>();

    private CheckJUnitReport() {}

    static String of(CheckReport report) {
        CheckJUnitReport writer = new CheckJUnitReport();
        for (CheckKind kind : CheckKind.values()) {
            writer.suite(kind, report.checks().stream().filter(it -> it.kind() == kind).toList());
        }
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"runi check\""
                + counts(report)
                + ">\n"
                + writer.xml
                + "</testsuites>\n";
    }

    private static String counts(CheckReport report) {
        return attribute("tests", "" + report.checks().size())
                + attribute("failures", "" + report.failed())
                + attribute("errors", "0")
                + attribute("skipped", "" + report.skipped())
                + attribute("time", "0");
    }

    private void suite(CheckKind kind, List<CheckResult> results) {
        if (!results.isEmpty()) {
            xml.append("  <testsuite").append(attribute("name", kind.text()));
            xml.append(counts(CheckReport.of(results))).append(">\n");
            results.forEach(this::testCase);
            xml.append("  </testsuite>\n");
        }
    }

    private void testCase(CheckResult result) {
        int number = names.merge(result.kind() + " " + result.subject(), 1, Integer::sum);
        ProblemDetail first = result.problems().isEmpty() ? null : result.problems().getFirst();
        String file = first == null || first.file() == null ? result.file() : first.file();
        xml.append("    <testcase")
                .append(attribute("classname", result.kind().text()))
                .append(attribute("name", result.subject() + (number > 1 ? " #" + number : "")))
                .append(file.isEmpty() ? "" : attribute("file", file))
                .append(
                        first == null || first.line() == null
                                ? ""
                                : attribute("line", "" + first.line()))
                .append(" time=\"0\">\n");
        if (first != null) {
            boolean failed = result.status() == CheckStatus.FAILED;
            element(
                    failed ? "failure" : "skipped",
                    (failed ? attribute("type", first.code()) : "")
                            + attribute("message", first.message()),
                    result.problems());
        }
        if (!result.warnings().isEmpty()) {
            element("system-out", "", result.warnings());
        }
        xml.append("    </testcase>\n");
    }

    private void element(String name, String attributes, List<ProblemDetail> problems) {
        xml.append(
                problems.stream()
                        .map(it -> XmlText.escaped(it.problem().text()))
                        .collect(
                                Collectors.joining(
                                        "\n",
                                        "      <" + name + attributes + ">",
                                        "</" + name + ">\n")));
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + XmlText.escaped(value) + "\"";
    }
}
