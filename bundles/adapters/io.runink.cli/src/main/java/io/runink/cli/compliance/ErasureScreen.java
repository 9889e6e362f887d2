package io.runink.cli.compliance;

import io.runink.api.lineage.DatasetName;
import io.runink.cli.command.Session;
import io.runink.cli.console.Table;
import io.runink.service.compliance.DatasetEvidence;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureCertificate.RemainingData;
import io.runink.service.compliance.ErasureList;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasurePlan.ErasureTarget;
import io.runink.service.compliance.ErasurePlan.TargetState;
import io.runink.service.compliance.ErasureService.PersonQuery;
import io.runink.service.compliance.PersonReport;
import io.runink.service.compliance.PersonReport.LocationKind;
import io.runink.service.compliance.PersonReport.PersonLocation;
import io.runink.service.compliance.SignedReport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the search results, plans, requests and certificates of erasures as text. */
final class ErasureScreen {

    private static final int LINES_MAX = 10;

    private final ReportScreen out;

    ErasureScreen(Session session) {
        this.out = new ReportScreen(session);
    }

    void found(PersonReport report) {
        if (report.places().isEmpty()) {
            out.line("No rows were found for this person.");
        } else {
            Table table = new Table("DATASET", " ROWS", "LINES", "UNMASKED", "WRITTEN BY");
            for (PersonLocation it : report.places()) {
                table.row(
                        out.shown(it.name())
                                + (it.kind() == LocationKind.REJECTED ? " (rejected)" : ""),
                        count(report, it.name(), it.rows()),
                        ReportScreen.joined(
                                it.lines().stream().limit(LINES_MAX).map(String::valueOf).toList()),
                        ReportScreen.joined(it.clear()),
                        Objects.toString(it.pipeline(), "others"));
            }
            out.print(table);
        }
        extent(report, report.compared(), report.searched());
        out.missing(report);
    }

    /** Runs record the rows written to an external system, not its current content. */
    private static String count(SignedReport report, DatasetName dataset, int rows) {
        return !dataset.local() && report.unsearched().containsKey(dataset.uri())
                ? "unknown"
                : Integer.toString(rows);
    }

    private void extent(SignedReport report, List<String> compared, String searched) {
        compared(compared);
        out.line(
                searched
                        + (report.complete()
                                ? " The search is complete."
                                : " The search is incomplete."));
        out.unsearched(report);
    }

    private void compared(List<String> columns) {
        out.line(
                "Compared columns: "
                        + (columns.isEmpty() ? "none" : String.join(", ", columns))
                        + ".");
    }

    void plan(ErasurePlan plan, PersonQuery person) {
        if (!plan.places().isEmpty()) {
            Table table = new Table("DATASET", " ROWS", "STATE", "DELETED BY");
            for (ErasureTarget it : plan.places()) {
                table.row(
                        out.shown(it.name()),
                        count(plan, it.name(), it.rows()),
                        it.state().text(),
                        it.deletedBy());
            }
            out.print(table);
        }
        if (plan.certify()) {
            evidence(plan);
        }
        extent(plan, plan.compared(), plan.searched());
        Map<String, String> others = new TreeMap<>(plan.assumed());
        for (ErasureTarget it : plan.places()) {
            if (others.remove(it.dataset()) != null) {
                out.line(
                        "%s is only assumed to be pseudonymised: %s."
                                .formatted(out.shown(it.name()), plan.assumed().get(it.dataset())));
            }
        }
        assumed(others);
        if (!plan.certify()) {
            steps(plan, person);
        } else if (plan.count(TargetState.ERASABLE) > 0) {
            out.line("Rows of this person remain.");
        } else if (plan.erased()) {
            out.line("No erasable data of this person remains, if these assumptions hold.");
        } else {
            out.line("The erasure is not certified, because the search is incomplete.");
        }
        out.missing(plan);
        if (plan.certify()) {
            remedies(plan.remedies().values());
        }
    }

    private void evidence(ErasurePlan plan) {
        Table table = new Table("PLACE", "EVIDENCE", "DETAIL");
        for (DatasetEvidence it : plan.datasets()) {
            String place =
                    it.dataset().startsWith("file:")
                            ? out.shown(DatasetName.of(Path.of(URI.create(it.dataset()).getPath())))
                            : it.dataset();
            // The reasons for gaps are long, and follow the table.
            table.row(
                    place,
                    it.evidence().text(),
                    it.evidence() == DatasetEvidence.Kind.NONE ? "-" : detail(it));
        }
        out.print(table);
    }

    static String detail(DatasetEvidence evidence) {
        Instant at = evidence.attested();
        return evidence.detail()
                + (at == null
                        ? ""
                        : " (" + evidence.attestedBy() + ", " + ReportScreen.minute(at) + ")");
    }

    /** A refresh comes first, because it can void an attestation. */
    private void remedies(Collection<String> commands) {
        if (!commands.isEmpty()) {
            out.line("These commands close the gaps. Attest a place only if the data is gone.");
            commands.stream()
                    .distinct()
                    .sorted(Comparator.comparing((String it) -> it.contains(" attest ")))
                    .forEach(it -> out.line("  " + it));
        }
    }

    void attested(String erasure, List<String> places) {
        places.forEach(it -> out.line("Attested for erasure " + erasure + ": " + it));
        out.line("Certify the erasure again with 'runi compliance erase - --certify'.");
    }

    private void assumed(Map<String, String> reasons) {
        reasons.forEach((place, why) ->
                out.line(place + " is only assumed to have no data of this person: " + why + "."));
    }

    private void steps(ErasurePlan plan, PersonQuery person) {
        out.line(
                Stream.of(TargetState.values())
                        .map(it -> plan.count(it) + " " + it.text())
                        .collect(Collectors.joining(", ", "Rows: ", ".")));
        for (int i = 0; i < plan.steps().size(); i++) {
            out.line("  " + (i + 1) + ". " + plan.steps().get(i));
        }
        out.line(
                plan.request() == null
                        ? "Add --request to have Runink delete the data that it is allowed to"
                                + " delete, once a second user approves."
                        : "A second user must approve: runi compliance approve " + plan.request());
        out.line(
                "Then certify the erasure: runi compliance erase - --certify"
                        + option("--column", person.column())
                        + option("--subjects", person.subjects())
                        + option("--herd", person.herd()));
    }

    private static String option(String name, String value) {
        return value.isEmpty() ? "" : " " + name + " " + value;
    }

    void list(ErasureList list) {
        if (list.erasures().isEmpty()) {
            out.line("No erasure requests.");
            return;
        }
        Table table = new Table("ERASURE", "HERD", "STATE", "SUPPRESSION", "REQUESTED", "BY");
        for (ErasureSummary it : list.erasures()) {
            table.row(
                    it.id(),
                    it.herd(),
                    it.state().text(),
                    it.suppression().text(),
                    ReportScreen.minute(it.asked()),
                    it.askedBy());
        }
        out.print(table);
    }

    void suppression(ErasureSummary erasure) {
        out.line(
                switch (erasure.suppression()) {
                    case LIFTING ->
                            "A second user must approve: runi compliance lift "
                                    + erasure.id()
                                    + " --approve";
                    case ACTIVE -> "Runs continue to suppress the rows of this person.";
                    case LIFTED, NONE -> "Erasure " + erasure.id() + " no longer suppresses rows.";
                });
    }

    void rejected(String id) {
        out.line("Rejected erasure " + id + "; nothing was deleted.");
    }

    void certificate(ErasureCertificate certificate) {
        Table deleted = new Table("DELETED", "FROM", " ROWS");
        certificate
                .deleted()
                .forEach(it -> deleted.row(it.what(), it.file(), Long.toString(it.rows())));
        out.print(deleted);
        if (!certificate.compared().isEmpty()) {
            compared(certificate.compared());
        }
        assumed(certificate.assumed());
        if (certificate.passed()) {
            out.line("No data of this person remains, if this assumption holds.");
        } else if (!certificate.left().isEmpty()) {
            Table left = new Table("REMAINING", " ROWS", "WHERE", "DELETED BY");
            for (RemainingData it : certificate.left()) {
                left.row(
                        it.dataset(),
                        Objects.toString(it.rows(), "unknown"),
                        ReportScreen.orDash(it.condition()),
                        it.why());
            }
            out.print(left);
        }
        if (certificate.finished() != null
                && certificate.left().stream().anyMatch(it -> it.rows() == null)) {
            out.line(
                    "Rebuild what derives from the person's rows: runi refresh --herd "
                            + certificate.herd());
        }
        if (certificate.finished() == null) {
            out.line(
                    "The erasure is unfinished. Approve it again when all nodes respond,"
                            + " on each node that has a listed file.");
        }
        out.missing(certificate);
    }
}
