package io.runink.cli.why;

import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowProvenance.MissingRows;
import io.runink.service.provenance.RowProvenance.OutputLocation;
import io.runink.service.provenance.RowProvenance.RouteStep;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import io.runink.service.provenance.RowProvenance.RowLoss;
import io.runink.service.provenance.RowProvenance.RowOutcome;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.service.provenance.RowProvenance.ViolatedRule;
import io.runink.service.provenance.RowVerdict;
import java.util.List;
import java.util.stream.Stream;

/** Prints where a row came from, and what happened to a missing row. */
public record RowScreen(Console console) {

    public void print(RowExplanation row) {
        List<ViolatedRule> rules = row.rules();
        String action =
                rules == null
                        ? " is row " + row.row() + " written by run " + row.run() + "."
                        : " is a row that run "
                                + row.run()
                                + " rejected at '"
                                + row.rejectedBy()
                                + "'.";
        console.line(row.file() + ":" + row.line() + action);
        List<String> combinedBy = row.route().combinedBy();
        boolean unknown = row.from().line() == null && !combinedBy.isEmpty();
        console.line(
                unknown
                        ? "Its origin is unknown after " + quoted(combinedBy) + "."
                        : "It came from "
                                + text(row.from())
                                + (row.from().changed() ? ", which has changed since." : "."));
        console.line("");
        Table table = new Table("STEP", "OPERATION");
        row.route().steps().forEach(it -> table.row(it.step(), text(it)));
        table.print(console.out(), "  ");
        if (!combinedBy.isEmpty()) {
            console.line("");
            console.line(quoted(combinedBy) + combined(row, unknown));
        }
        if (rules != null) {
            console.line("");
            print(rules, "  ");
        }
    }

    private static String combined(RowExplanation row, boolean unknown) {
        List<String> others = row.route().otherSources();
        if (unknown) {
            List<String> all =
                    Stream.concat(Stream.of(row.from().source()), others.stream()).toList();
            return " may have computed it from any rows of " + quoted(all) + ".";
        }
        return " may have combined several rows into it; this is the first of them"
                + (others.isEmpty() ? "." : ", and any others came from " + quoted(others) + ".");
    }

    private void print(List<ViolatedRule> rules, String indent) {
        Table table = new Table("RULE", "FOUND", "WOULD HAVE PASSED");
        for (ViolatedRule rule : rules) {
            table.row(rule.rule(), rule.found() == null ? "nothing" : rule.found(), rule.change());
        }
        table.print(console.out(), indent);
    }

    public void print(MissingRows missing) {
        console.line("Run " + missing.run() + " of '" + missing.scenario() + "':");
        if (missing.rows().isEmpty()) {
            console.line("No row of " + quoted(missing.sources()) + " has that value.");
        }
        missing.rows().forEach(it -> print(it, missing.run()));
        if (missing.rows().size() >= RowSearch.ROWS_MAX) {
            console.line("More rows may have that value; specify a value that is a unique key.");
        }
    }

    private void print(RowOutcome row, String run) {
        console.line(
                text(row.from())
                        + (row.from().changed() ? ", new or changed since the run" : "")
                        + (row.run().equals(run) ? "" : ", read by run " + row.run()));
        for (OutputLocation it : row.written()) {
            console.line(
                    "  was written to "
                            + it.file()
                            + (it.line() == null ? " as row " + it.row() : ":" + it.line()));
        }
        if (row.rejectedBy() != null) {
            console.line("  was rejected at '" + row.rejectedBy() + "'");
            print(row.rules(), "    ");
        }
        for (RowLoss loss : row.lost()) {
            console.line("  " + text(loss.how()) + " '" + loss.step() + "': " + loss.does());
        }
        if (row.verdict() == RowVerdict.PASSES) {
            console.line("  would be written if the scenario ran now");
        }
    }

    private static String quoted(List<String> names) {
        return "'" + String.join("', '", names) + "'";
    }

    private static String text(SourceRow row) {
        return (row.file() == null ? row.uri() : row.file())
                + (row.line() == null ? "" : ":" + row.line());
    }

    private static String text(RouteStep step) {
        return step.does()
                + (step.rules() == 0
                        ? ""
                        : ", checks "
                                + step.rules()
                                + (step.rules() == 1 ? " rule of " : " rules of ")
                                + step.contract())
                + (step.when().isEmpty() ? "" : ", if " + step.when());
    }

    private static String text(RowVerdict loss) {
        return switch (loss) {
            case FILTERED -> "was filtered by";
            case DUPLICATE -> "was dropped as a duplicate at";
            case UNMATCHED -> "had no matching row at";
            case COMBINED -> "was combined with other rows at";
            case DROPPED -> "was dropped by a rule of";
            case ROUTED -> "did not meet the condition of";
            case UNREAD -> "was not read by";
            case UNKNOWN -> "cannot be traced past";
            case WRITTEN, REJECTED, ABSENT, PASSES ->
                    throw new IllegalArgumentException(loss + " is not a loss");
        };
    }
}
