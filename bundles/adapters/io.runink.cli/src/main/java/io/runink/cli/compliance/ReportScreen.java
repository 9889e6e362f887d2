package io.runink.cli.compliance;

import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.cli.command.Session;
import io.runink.cli.console.Table;
import io.runink.json.Json;
import io.runink.service.compliance.ColumnAccessReport;
import io.runink.service.compliance.ColumnAccessReport.ColumnAccess;
import io.runink.service.compliance.ColumnAccessReport.ColumnReader;
import io.runink.service.compliance.ComplianceService.VerifiedEvidence;
import io.runink.service.compliance.ContractChangeReport;
import io.runink.service.compliance.ContractChangeReport.ContractRollout;
import io.runink.service.compliance.FileAttestation;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.LeakReport.LeakedValues;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.service.compliance.PersonalDataReport.PersonalDataColumn;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.ProcessingReport.DataRecipient;
import io.runink.service.compliance.ProcessingReport.ProcessingActivity;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.compliance.RetentionReport.DatasetRetention;
import io.runink.service.compliance.RetentionReport.HomeRetention;
import io.runink.service.compliance.SignedReport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints compliance reports as text. */
record ReportScreen(Session session) {

    private static final String CSV_HEADER =
            "herd,controller,officer,pipeline,purpose,lawfulBasis,subjects,data,recipients,"
                    + "transfers,retention,security,missing";

    void records(ProcessingReport report) {
        missing(report);
        if (report.activities().isEmpty() && report.complete()) {
            line("No pipeline that has run reads or writes personal data.");
        }
        for (ProcessingActivity activity : report.activities()) {
            line(activity.pipeline() + " of herd " + activity.herd());
            Table table = new Table("", "");
            Map<String, String> fields = fields(activity);
            fields.keySet().removeAll(Set.of("herd", "pipeline"));
            fields.forEach((name, value) -> table.row(name, orDash(value)));
            table.print(session.console().out(), "  ");
        }
    }

    void recordsCsv(ProcessingReport report) {
        session.console().out().println(CSV_HEADER);
        for (ProcessingActivity activity : report.activities()) {
            Map<String, String> fields = fields(activity);
            Stream<String> cells =
                    Stream.of(CSV_HEADER.split(",", -1))
                            .map(it -> quoted(fields.getOrDefault(it, "")));
            session.console().out().println(cells.collect(Collectors.joining(",")));
        }
        if (!report.complete()) {
            session.console().err().println(incomplete(report));
        }
    }

    private static Map<String, String> fields(ProcessingActivity it) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("herd", it.herd());
        fields.put("controller", it.controller());
        fields.put("officer", it.officer());
        fields.put("pipeline", it.pipeline());
        fields.put("purpose", String.join("; ", it.purpose()));
        fields.put("lawfulBasis", String.join("; ", it.lawfulBasis()));
        fields.put("subjects", String.join("; ", it.subjects()));
        fields.put("retention", String.join("; ", it.retention()));
        fields.put("transfers", String.join("; ", it.transfers()));
        fields.put("data", String.join("; ", it.data()));
        fields.put(
                "recipients",
                it.recipients().stream()
                        .map(ReportScreen::recipient)
                        .collect(Collectors.joining("; ")));
        fields.put("security", String.join("; ", it.security()));
        fields.put("missing", String.join("; ", it.missing()));
        return fields;
    }

    private static String recipient(DataRecipient it) {
        return it.dataset()
                + " unmasked: "
                + (it.clear().isEmpty() ? "nothing" : String.join("; ", it.clear()));
    }

    /** Quotes a cell (RFC 4180). An apostrophe stops spreadsheets from evaluating a formula. */
    private static String quoted(String text) {
        String safe = text.matches("(?s)[=+@-].*") ? "'" + text : text;
        return "\"" + safe.replace("\"", "\"\"") + "\"";
    }

    void personal(PersonalDataReport report) {
        Table table = new Table("DATASET", "COLUMN", "VALUES", "MASK", "CONTRACT", "BY");
        for (PersonalDataColumn it : report.columns()) {
            table.row(
                    shown(it.name()),
                    it.column(),
                    it.describe(),
                    orDash(it.rule()),
                    orDash(it.contract()),
                    it.role().text() + " by " + it.pipeline());
        }
        print(table);
        for (PersonalDataReport.PossibleExposure it : report.possible()) {
            if (it.columns().isEmpty()) {
                line(
                        "%s may contain personal data: the task of '%s' can read some."
                                .formatted(shown(it.name()), it.pipeline()));
                continue;
            }
            line(
                    "%s may contain %s unmasked in %s: '%s' has code that is not analyzed."
                            .formatted(
                                    shown(it.name()),
                                    it.origin(),
                                    String.join(", ", it.columns()),
                                    it.pipeline()));
        }
        missing(report);
    }

    void masking(MaskingReport report) {
        Table table = new Table("DATASET", "COLUMN", "MASK", "VALUES", "KEY");
        for (PersonalDataColumn it : report.columns()) {
            String values = it.state().text() + (it.assumed() ? ", assumed" : "");
            table.row(shown(it.name()), it.column(), it.rule(), values, orDash(it.key()));
        }
        print(table);
        line("Scanned " + report.scanned().size() + " files for card numbers.");
        report.faults()
                .forEach(it -> line("  " + it.dataset() + " " + it.column() + ": " + it.problem()));
        unsearched(report);
        missing(report);
        if (report.passed()) {
            line("All data is masked as its contract requires.");
        }
    }

    void retention(RetentionReport report) {
        if (report.datasets().isEmpty()) {
            line("No contract specifies a retention period. Set one with the label 'retention'.");
        } else {
            Table table = new Table("DATASET", "RETENTION", "OLDEST", "UNTIL", "STATE");
            for (DatasetRetention it : report.datasets()) {
                table.row(
                        shown(it.name()),
                        it.retention(),
                        day(it.oldest()),
                        day(it.until()),
                        it.state().text());
            }
            print(table);
        }
        report.unlimited()
                .forEach(it ->
                        line(
                                "No retention period applies to the personal data in "
                                        + (it.startsWith("file:")
                                                ? shown(
                                                        DatasetName.of(
                                                                Path.of(URI.create(it).getPath())))
                                                : it)
                                        + "."));
        line("Retention of run data in this home:");
        Table table = new Table("WHAT", "DAYS");
        for (HomeRetention it : report.home()) {
            table.row(it.what(), it.days() == 0 ? "forever" : Integer.toString(it.days()));
        }
        table.print(session.console().out(), "  ");
        missing(report);
    }

    void leaks(LeakReport report) {
        line(
                ("Searched %d files of logs, lineage, history, rejected rows and tests for %d"
                                + " personal values.")
                        .formatted(report.files(), report.values()));
        line(
                "Compared columns: "
                        + (report.compared().isEmpty() ? "none" : joined(report.compared()))
                        + ". Values that the sources no longer have were not compared.");
        if (report.leaks().isEmpty()) {
            line("No leaks found" + (report.complete() ? "." : ", but the search is incomplete."));
        } else {
            Table table = new Table("FILE", "CONTAINS VALUES OF");
            for (LeakedValues leak : report.leaks()) {
                table.row(
                        leak.file(),
                        joined(
                                leak.columns().entrySet().stream()
                                        .map(it -> it.getKey() + " (" + it.getValue() + ")")
                                        .toList()));
            }
            print(table);
        }
        unsearched(report);
        missing(report);
    }

    void access(ColumnAccessReport report) {
        Table readers = new Table("READ BY", "BECAME", "VALUES");
        for (ColumnReader it : report.readers()) {
            readers.row(
                    it.pipeline(),
                    it.dataset() + " " + it.column(),
                    it.masked() ? "masked" : "clear");
        }
        print(readers);
        Table table = new Table("USER", "ACTION", "TARGET", " TIMES", "LAST", "DECISION");
        for (ColumnAccess it : report.deeds()) {
            table.row(
                    it.who(),
                    it.how().text(),
                    it.on(),
                    Integer.toString(it.times()),
                    it.last().toString(),
                    it.permitted() ? "permitted" : "refused");
        }
        print(table);
        missing(report);
    }

    void changes(ContractChangeReport report) {
        Table table =
                new Table(
                        "VERSION",
                        "RECORDED",
                        "BY",
                        "PIPELINE",
                        "FIRST RUN",
                        "BY",
                        "LAST RUN",
                        "TWO USERS",
                        "TESTS");
        for (ContractRollout it : report.changes()) {
            table.row(
                    it.version(),
                    minute(it.recorded()),
                    joined(it.recordedBy()),
                    orDash(it.pipeline()),
                    minute(it.started()),
                    joined(it.startedBy()),
                    orDash(it.outcome()),
                    it.twoPersons() ? "yes" : "no",
                    joined(
                            it.tests().stream()
                                    .map(test -> test.golden() + ": " + test.status())
                                    .toList()));
        }
        print(table);
    }

    void attestation(FileAttestation it, Path file) {
        line(
                "%s is unchanged since run %s of '%s' wrote it."
                        .formatted(session.folders().shown(file), it.run(), it.pipeline()));
        line(
                "To see the run's inputs and proof that no row was lost: runi runs receipt "
                        + it.run());
    }

    void verified(VerifiedEvidence it) {
        line("Report '%s', generated on %s:".formatted(it.question(), it.answered()));
        session.console().out().println(Json.pretty(it.answer()));
    }

    void unsearched(SignedReport report) {
        report.unsearched().forEach((what, why) -> line("Not searched: " + what + ": " + why));
    }

    void missing(SignedReport report) {
        if (!report.missing().isEmpty()) {
            line(incomplete(report));
        }
    }

    private static String incomplete(SignedReport report) {
        return "The result is incomplete for %s: %s."
                .formatted(joined(report.missing()), SignedReport.WHY_MISSING);
    }

    void line(String text) {
        session.console().line(PlainText.withAsterisks(text));
    }

    void print(Table table) {
        table.print(session.console().out(), "");
    }

    /** Formats a local dataset as a path, and any other as its URI. */
    String shown(DatasetName dataset) {
        return PlainText.withAsterisks(
                dataset.local() ? session.folders().shown(Path.of(dataset.name())) : dataset.uri());
    }

    static String joined(List<String> values) {
        return orDash(String.join(", ", values));
    }

    static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    static String minute(@Nullable Instant time) {
        return time == null ? "-" : time.toString().substring(0, 16) + "Z";
    }

    private static String day(@Nullable Instant time) {
        return time == null ? "-" : time.toString().substring(0, 10);
    }
}
