package io.runink.cli.explain;

import io.runink.api.evolution.EdgeProof.RuleProof;
import io.runink.api.evolution.EdgeProof.Standing;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.registry.DagDescription.EdgeGuarantees;
import io.runink.service.registry.DagDescription.RuleGuarantee;
import java.util.List;

/** Prints what is proven about the rows on each edge before a run. */
final class ProofScreen {

    private final Console console;

    ProofScreen(Console console) {
        this.console = console;
    }

    void print(List<EdgeGuarantees> proofs) {
        List<EdgeGuarantees> shown = proofs.stream().filter(it -> !it.rules().isEmpty()).toList();
        if (shown.isEmpty()) {
            return;
        }
        console.line("");
        Table table = new Table("EDGE", "RULES OF", " PROVEN", " CHECKED", " ASSUMED");
        for (EdgeGuarantees proof : shown) {
            table.row(
                    proof.from() + " -> " + proof.to(),
                    proof.contract(),
                    count(proof, Standing.PROVEN),
                    count(proof, Standing.CHECKED),
                    count(proof, Standing.TRUSTED));
        }
        table.print(console.out(), "  ");
        for (EdgeGuarantees proof : shown) {
            for (RuleGuarantee guarantee : proof.rules()) {
                RuleProof rule = guarantee.proof();
                if (!rule.row().isEmpty()) {
                    console.line(
                            "  '"
                                    + proof.from()
                                    + "' may produce a row that violates "
                                    + rule.rule()
                                    + (rule.node().isEmpty()
                                            ? ", which no step checks: "
                                            : ", which '" + rule.node() + "' checks: ")
                                    + rule.row());
                }
            }
        }
    }

    private static String count(EdgeGuarantees proof, Standing standing) {
        return Long.toString(
                proof.rules().stream().filter(it -> it.proof().standing() == standing).count());
    }
}
