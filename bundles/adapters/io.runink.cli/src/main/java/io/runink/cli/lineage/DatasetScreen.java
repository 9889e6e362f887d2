package io.runink.cli.lineage;

import io.runink.cli.command.Session;
import io.runink.cli.console.Table;
import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.DatasetDetail.ContentKind;
import io.runink.service.catalog.DatasetDetail.DatasetContents;
import io.runink.service.catalog.DatasetDetail.FormMask;
import io.runink.service.catalog.DatasetDetail.PartitionStates;
import io.runink.service.catalog.DatasetDetail.ProtectedColumn;
import io.runink.service.catalog.DatasetDetail.RecentChange;
import io.runink.service.catalog.DatasetDetail.RowAge;
import io.runink.service.catalog.DatasetDetail.StoredForm;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders a dataset and its record as text. */
record DatasetScreen(Session session, DatasetDetail detail) {

    private static final String INDENT = "  ";

    /** The numbers of ranges that fit into a cell, and of changes that fit onto a screen. */
    private static final int RANGES_MAX = 3;

    private static final int CHANGES_MAX = 10;

    private static final String LEFTOVERS =
            """
            Leftovers are what a complete copy does not update: earlier versions of rows,
            rows whose keys were removed or rejected, and columns that are no longer written.
            """;

    void print() {
        Dataset dataset = detail.dataset();
        line("Dataset " + dataset.uri() + " in herd " + dataset.herd());
        if (dataset.contract() != null) {
            line(INDENT + "Contract " + dataset.contract());
        }
        dataset.includes().forEach(it -> line(INDENT + "Includes " + it));
        printColumns();
        printStates();
        printUses();
        printChanges();
    }

    private void printColumns() {
        heading("Columns");
        detail.contents().stream()
                .map(this::explain)
                .filter(it -> !it.isEmpty())
                .forEach(it -> line(INDENT + it));
        if (detail.protection().isEmpty()) {
            return;
        }
        Table table = new Table("COLUMN", "TYPE", "PERSONAL", "REQUIRED MASK", "STORED AS");
        for (ProtectedColumn it : detail.protection()) {
            String name = it.part().isEmpty() ? it.name() : it.part() + "." + it.name();
            List<StoredForm> forms = it.forms();
            table.row(
                    name,
                    orDash(it.type()),
                    personal(it),
                    orDash(it.required()),
                    stored(it, forms.getFirst()));
            forms.stream().skip(1).forEach(form -> table.row("", "", "", "", stored(it, form)));
        }
        print(table);
        if (detail.protection().stream()
                .flatMap(it -> it.forms().stream())
                .anyMatch(it -> it.rows() == RowAge.LEFTOVER)) {
            LEFTOVERS.lines().forEach(it -> line(INDENT + it));
        }
    }

    private String explain(DatasetContents contents) {
        boolean none = detail.protection().isEmpty();
        String rows =
                contents.partitions().isEmpty()
                        ? "rows"
                        : "rows of " + ranges(contents.partitions());
        return switch (contents.kind()) {
            case WRITTEN -> "";
            case ASSUMED ->
                    "A task wrote %s without reporting their columns. %s"
                            .formatted(
                                    rows,
                                    none
                                            ? "Its declared inputs have no known personal data."
                                            : "It may have copied these from its inputs.");
            case REJECTED ->
                    (contents.written() == null
                            ? "This dead-letter queue has received no rows."
                            : "This dead-letter queue has rejected rows, in which"
                                    + " personal columns are masked.");
            case UNKNOWN ->
                    ("The columns of %s written until %s are unknown, because"
                                    + " their pipeline is no longer stored.")
                            .formatted(rows, time(contents.written()));
            case DECLARED ->
                    "Runink has not written this dataset. "
                            + (none
                                    ? "No reader declares its columns."
                                    : "Its readers declare these columns.");
            case PLANNED ->
                    "Runink has written no rows yet."
                            + (none ? "" : " A run would write these columns.");
            case HIDDEN -> "You need the permission contract.read to see them.";
        };
    }

    private static String personal(ProtectedColumn column) {
        String personal =
                switch (column.personal()) {
                    case NO -> "no";
                    case EXEMPTED -> "exempted";
                    case POSSIBLE -> "possibly";
                    case YES -> "yes";
                };
        return column.subjectKey()
                ? (personal.equals("no") ? "" : personal + ", ") + "subject key"
                : personal;
    }

    /** Says which rows have a form, unless all of them do. */
    private String stored(ProtectedColumn column, StoredForm form) {
        String masks =
                form.masks().isEmpty()
                        ? "clear"
                        : form.masks().stream()
                                .map(DatasetScreen::mask)
                                .collect(Collectors.joining(", then "));
        String where = form.partitions().isEmpty() ? "" : " of " + ranges(form.partitions());
        boolean everywhere =
                column.forms().size() == 1
                        && detail.contents().stream()
                                .filter(it -> it.kind() != ContentKind.UNKNOWN)
                                .anyMatch(it -> it.partitions().equals(form.partitions()));
        return masks
                + switch (form.rows()) {
                    case LATEST -> everywhere || where.isEmpty() ? "" : " in rows" + where;
                    case EARLIER ->
                            " in older rows"
                                    + (where.isEmpty()
                                            ? ", written until " + time(form.written())
                                            : where);
                    case LEFTOVER -> " in leftovers" + where;
                };
    }

    private static String mask(FormMask mask) {
        String secret =
                (mask.replaced() ? "an earlier value of " : "") + "secret '" + mask.secret() + "'";
        return (mask.assumed() ? "assumed " : "")
                + mask.method()
                + (mask.precision().isEmpty() ? "" : " to " + mask.precision())
                + (mask.secret().isEmpty() ? "" : " (" + secret + ")");
    }

    private void printStates() {
        if (detail.states().isEmpty()) {
            return;
        }
        heading("State");
        Table table = new Table("STATE", "PARTITIONS", "PIPELINE", "REASON");
        for (PartitionStates it : detail.states()) {
            table.row(
                    it.state().text() + (it.running() ? ", running" : ""),
                    orDash(ranges(it.partitions()))
                            + (it.count() > 1 ? " (" + it.count() + ")" : ""),
                    it.pipeline(),
                    orDash(it.reason().replace("://" + session.workspace().root() + "/", "://")));
        }
        print(table);
    }

    private void printUses() {
        heading("Writers and readers");
        Table table = new Table("ACCESS", "PIPELINE", "NODE", "LAST COMPLETED RUN", "DEPLOYED AS");
        detail.dataset()
                .writers()
                .forEach(it -> row(table, it.former() ? "wrote earlier" : "write", it));
        detail.dataset()
                .readers()
                .forEach(it -> row(table, it.former() ? "read earlier" : "read", it));
        print(table);
        detail.dataset().writers().stream()
                .flatMap(it -> Objects.requireNonNullElse(it.inputs(), List.<String>of()).stream())
                .distinct()
                .forEach(it -> line(INDENT + "Built from " + it));
        detail.derived().forEach(it -> line(INDENT + "Used to build " + it));
    }

    private static void row(Table table, String access, DatasetUse use) {
        table.row(
                access,
                use.pipeline(),
                orDash(use.node()),
                orDash(use.lastRun()),
                orDash(String.join(", ", use.deployments())));
    }

    private void printChanges() {
        if (detail.changes().isEmpty()) {
            return;
        }
        heading("Recent changes");
        Table table = new Table("TIME", "CAUSE", "PARTITIONS", " ROWS", "REFERENCE", "PIPELINE");
        for (RecentChange it : detail.changes().stream().limit(CHANGES_MAX).toList()) {
            table.row(
                    time(it.at()),
                    it.cause(),
                    orDash(ranges(it.partitions())),
                    it.rows() == null ? "-" : session.console().numbers().count(it.rows()),
                    orDash(it.reference()),
                    orDash(it.pipeline()));
        }
        print(table);
    }

    /** Names the latest ranges. */
    static String ranges(List<String> all) {
        if (all.size() <= RANGES_MAX) {
            return String.join(", ", all);
        }
        int omitted = all.size() - RANGES_MAX + 1;
        return String.join(", ", all.subList(omitted, all.size()))
                + " and "
                + omitted
                + " earlier ranges";
    }

    private static String time(@Nullable Instant time) {
        return time == null ? "-" : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String orDash(@Nullable String text) {
        return text == null || text.isEmpty() ? "-" : text;
    }

    private void heading(String text) {
        line("");
        line(text);
    }

    private void line(String text) {
        session.console().line(text);
    }

    private void print(Table table) {
        table.print(session.console().out(), INDENT);
    }
}
