package io.runink.cli.contract;

import io.runink.api.evolution.Example;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.registry.ContractDifferences;
import io.runink.service.registry.ContractDifferences.AffectedPipeline;
import io.runink.service.registry.ContractDifferences.BreakingExample;
import io.runink.service.registry.ContractDifferences.ExampleVerdict;
import io.runink.service.registry.ContractDifferences.VersionChange;
import java.util.List;

/** Prints the differences between two versions of a contract. */
final class DiffScreen {

    private final Console console;

    DiffScreen(Console console) {
        this.console = console;
    }

    void print(ContractDifferences diff) {
        console.line(
                "Contract "
                        + diff.after().id()
                        + ": "
                        + diff.before().version()
                        + " to "
                        + diff.after().version());
        if (diff.changes().isEmpty()) {
            console.line("  The versions are equivalent.");
            return;
        }
        Table changes = new Table("CHANGE", "OLD", "NEW", "COMPATIBLE", "INCREMENT");
        for (VersionChange change : diff.changes()) {
            changes.row(
                    change.subject().isEmpty() ? change.kind() : change.subject(),
                    change.before(),
                    change.after(),
                    change.direction() + (change.undecided().isEmpty() ? "" : "?"),
                    change.step());
        }
        changes.print(console.out(), "  ");
        diff.changes().forEach(this::details);
        pipelines(diff.pipelines());
        end(diff);
    }

    private void details(VersionChange change) {
        if (change.examples().isEmpty()
                && change.remark().isEmpty()
                && change.exposes().isEmpty()) {
            return;
        }
        console.line("");
        console.line("  " + (change.subject().isEmpty() ? change.kind() : change.subject()));
        if (!change.exposes().isEmpty()) {
            console.line("    requires approval by a second user: " + change.exposes());
        }
        if (!change.remark().isEmpty()) {
            console.line("    " + change.remark());
        }
        for (BreakingExample breaking : change.examples()) {
            Example example = breaking.example();
            String accepting = example.backward() ? "old" : "new";
            String rejecting = example.backward() ? "new" : "old";
            String verdict =
                    example.rule().isEmpty()
                            ? "the "
                                    + accepting
                                    + " version writes, and the "
                                    + rejecting
                                    + " loses"
                            : "the "
                                    + accepting
                                    + " version accepts, and the "
                                    + rejecting
                                    + " rejects";
            boolean confirmed = breaking.tried() == ExampleVerdict.CONFIRMED;
            console.line("    " + verdict + (confirmed ? " (tried):" : ":"));
            if (example.rows().isEmpty()) {
                console.line("      an empty dataset");
            }
            example.rows().forEach(it -> console.line("      " + it));
        }
    }

    private static String reason(AffectedPipeline it) {
        String access = it.reads() ? it.writes() ? "reads and writes" : "reads" : "writes";
        return (it.decided() ? "" : "may break: ")
                + access
                + " incompatible rows: "
                + String.join(", ", it.changes());
    }

    private void pipelines(List<AffectedPipeline> pipelines) {
        if (pipelines.isEmpty()) {
            return;
        }
        console.line("");
        Table table = new Table("PIPELINE", "HERD", "USES", "DEPLOYED AS", "WITH THE NEW VERSION");
        for (AffectedPipeline it : pipelines) {
            table.row(
                    it.scenario(),
                    it.herd(),
                    it.version(),
                    String.join(", ", it.deployments()),
                    reason(it));
        }
        table.print(console.out(), "  ");
    }

    private void end(ContractDifferences diff) {
        console.line("");
        console.line(
                "Compatible: "
                        + diff.direction()
                        + ". Version increment: "
                        + diff.step()
                        + (diff.next().isEmpty() ? "" : ", so version " + diff.next())
                        + (diff.enough()
                                ? "."
                                : "; " + diff.after().version() + " is too small an increment."));
        if (diff.approval()) {
            console.line("A user other than the author must approve this version.");
        }
    }
}
