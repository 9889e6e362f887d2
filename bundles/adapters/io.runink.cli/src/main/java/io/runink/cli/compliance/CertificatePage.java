package io.runink.cli.compliance;

import io.runink.service.compliance.DatasetEvidence;
import io.runink.service.compliance.ErasurePlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the result of a certification as one HTML page, which needs no other file. */
final class CertificatePage {

    private static final String HEAD =
            """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy"
                  content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            body { font: 11pt/1.4 system-ui, sans-serif; max-width: 60em; margin: 2em auto; }
            table { border-collapse: collapse; width: 100%; }
            th, td { border-bottom: 1px solid #bbb; padding: .3em .8em .3em 0; }
            th, td { text-align: left; vertical-align: top; }
            td:first-child, dd { overflow-wrap: anywhere; }
            dt { font-weight: bold; }
            dd { margin: 0 0 .5em; }
            tr, dd { break-inside: avoid; }
            h2, dt { break-after: avoid; }
            </style>
            """;

    private static final Map<DatasetEvidence.Kind, String> MEANINGS =
            Map.of(
                    DatasetEvidence.Kind.SEARCHED,
                            "Runink has searched all rows, and none is erasable.",
                    DatasetEvidence.Kind.REBUILT,
                            "All rows were written after the erasure,"
                                    + " from inputs without the person.",
                    DatasetEvidence.Kind.IMPERSONAL,
                            "No column derives from personal data or from a key of a person.",
                    DatasetEvidence.Kind.ATTESTED,
                            "The named user has confirmed the given reason."
                                    + " Runink has not checked it.",
                    DatasetEvidence.Kind.NONE, "It may still have data of the person.");

    private final StringBuilder html = new StringBuilder(HEAD);

    private CertificatePage() {}

    static String of(ErasurePlan plan) {
        CertificatePage page = new CertificatePage();
        String title = plan.erased() ? "Certificate of erasure" : "The erasure is not certified";
        page.element("title", title);
        page.element("h1", title);
        page.element(
                "p",
                plan.erased()
                        ? "No erasable data of this person remains, if the assumptions below hold."
                        : "The places without evidence may still have data of this person.");
        page.facts(plan);
        page.table(
                "Evidence",
                List.of("Place", "Herd", "Evidence", "Detail"),
                plan.datasets().stream()
                        .map(it ->
                                List.of(
                                        it.dataset(),
                                        it.herd(),
                                        it.evidence().text(),
                                        ErasureScreen.detail(it))));
        page.table(
                "Kinds of evidence",
                List.of("Evidence", "Meaning"),
                plan.datasets().stream()
                        .map(DatasetEvidence::evidence)
                        .distinct()
                        .sorted()
                        .map(it -> List.of(it.text(), MEANINGS.getOrDefault(it, ""))));
        page.table(
                "Remaining rows",
                List.of("Place", "Rows", "State", "Deleted by"),
                plan.places().stream()
                        .map(it ->
                                List.of(
                                        it.dataset(),
                                        String.valueOf(it.rows()),
                                        it.state().text(),
                                        it.deletedBy())));
        page.table(
                "Assumptions",
                List.of("Place", "Assumed to have no data of the person, although"),
                plan.assumed().entrySet().stream().map(it -> List.of(it.getKey(), it.getValue())));
        page.element(
                "p", "This page is not signed. Check the JSON file with 'runi compliance verify'.");
        return page.html.toString();
    }

    private void facts(ErasurePlan plan) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Person, as a keyed digest", plan.subject());
        facts.put("Compared columns", String.join(", ", plan.compared()));
        facts.put("Examined at", ReportScreen.minute(plan.examined()));
        facts.put(
                "Datasets are recorded since",
                Optional.ofNullable(plan.recordsSince()).map(ReportScreen::minute).orElse(""));
        facts.put("Signing key", plan.evidence().signatures().getFirst().keyid());
        html.append("<dl>\n");
        facts.forEach((name, value) -> {
            if (!value.isEmpty()) {
                element("dt", name);
                element("dd", value);
            }
        });
        html.append("</dl>\n");
    }

    private void table(String title, List<String> head, Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        if (!all.isEmpty()) {
            element("h2", title);
            html.append("<table><thead>");
            row("th", head);
            html.append("</thead>");
            all.forEach(it -> row("td", it));
            html.append("</table>\n");
        }
    }

    private void row(String tag, List<String> cells) {
        html.append("<tr>");
        cells.forEach(it -> element(tag, it));
        html.append("</tr>");
    }

    private void element(String tag, String text) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        html.append("<%1$s>%2$s</%1$s>\n".formatted(tag, escaped));
    }
}
