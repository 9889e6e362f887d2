package io.runink.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Refused;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class AllRowsRejectedTest {

    private static final Dag DAG =
            new Dag(
                    Dag.FORMAT,
                    "s",
                    "h",
                    new TreeMap<>(),
                    List.of(),
                    List.of(
                            new Node.Source("north", "csv://n.csv", "C", true),
                            new Node.Source("south", "csv://s.csv", "C", true),
                            new Node.Step("check", new Node.Work.Validate(), "C", "C", true),
                            new Node.Sink("out", "json://o.json", "C")),
                    List.of(),
                    List.of(),
                    new TreeMap<>());

    private static Figures figures(String node, long in, long out) {
        return new Figures(node, in, out, in - out, 0, 1, 0, 0);
    }

    private static List<String> warnings(long out, List<RuleFigures> rules, List<Refused> refused) {
        Map<String, Figures> figures =
                Map.of(
                        "north", figures("north", 5, 5),
                        "south", figures("south", 7, out),
                        "check", figures("check", 5 + out, 5 + out));
        return AllRowsRejected.of(DAG, figures, rules, refused).stream()
                .map(Problem::text)
                .toList();
    }

    @Test
    void namesTheSourceAndTheRuleThatRefusedMost() {
        List<RuleFigures> rules =
                List.of(
                        new RuleFigures("south", "a.required", "quarantine", 3),
                        new RuleFigures("south", "b.required", "drop", 6),
                        new RuleFigures("south", "c.required", "warn", 7),
                        new RuleFigures("north", "d.required", "quarantine", 9));
        assertThat(warnings(0, rules, List.of()))
                .singleElement()
                .asString()
                .startsWith(
                        "RNK-AGENT-020: none of the 7 rows of source 'south' passed; rule 'b.required' rejected the most (6); ");
        assertThat(warnings(1, rules, List.of())).isEmpty();
    }

    @Test
    void rowsThatAreLeftOutOnPurposeAreNoNews() {
        assertThat(
                        warnings(
                                0,
                                List.of(new RuleFigures("south", "c.required", "observe", 7)),
                                List.of()))
                .isEmpty();
    }

    @Test
    void aSourceMayBeLostWhereSeveralMeet() {
        assertThat(warnings(7, List.of(), List.of(new Refused("check", 1, 7, "a.type", 7))))
                .singleElement()
                .asString()
                .contains("the 7 rows of source 'south' in step 'check'", "'a.type'");
    }

    /** Rows flow from north to a table; south, whose rows are all rejected, does not reach it. */
    private static List<String> holds(
            String mode, Figures north, Figures table, RuleFigures... rules) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "h",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                DAG.node("north"),
                                DAG.node("south"),
                                new Node.Sink(
                                        "table",
                                        "postgres://db/shop/t",
                                        "C",
                                        new TreeMap<>(Map.of("mode", List.of(mode))))),
                        List.of(new Edge("north", "table", Edge.Kind.ROWS, "C")),
                        List.of(),
                        new TreeMap<>());
        Map<String, Figures> figures =
                Map.of("north", north, "south", figures("south", 7, 0), "table", table);
        return AllRowsRejected.emptying(dag, figures, List.of(rules)).stream()
                .map(Problem::text)
                .toList();
    }

    @Test
    void aReplacementIsHeldIfEveryRowWasRejectedOnItsWay() {
        Figures empty = figures("table", 0, 0);
        Figures dropped = new Figures("north", 5, 0, 0, 5, 1, 0, 0);

        assertThat(holds("replace", figures("north", 5, 0), empty))
                .singleElement()
                .asString()
                .contains("RNK-AGENT-050", "sink 'table'", "none of the 5 rows passed 'north'");
        assertThat(holds("replace", figures("north", 5, 4), figures("table", 4, 0)))
                .singleElement()
                .asString()
                .contains("none of the 4 rows passed 'table'");
        assertThat(
                        holds(
                                "replace",
                                dropped,
                                empty,
                                new RuleFigures("north", "a.required", "drop", 5)))
                .hasSize(1);
    }

    @Test
    void otherRunsAreNotHeld() {
        Figures empty = figures("table", 0, 0);
        Figures filtered = new Figures("north", 5, 0, 0, 5, 1, 0, 0);

        assertThat(holds("upsert", figures("north", 5, 0), empty)).isEmpty();
        assertThat(holds("replace", figures("north", 0, 0), empty)).isEmpty();
        assertThat(holds("replace", filtered, empty)).isEmpty();
        assertThat(holds("replace", figures("north", 5, 1), figures("table", 1, 1))).isEmpty();
    }
}
