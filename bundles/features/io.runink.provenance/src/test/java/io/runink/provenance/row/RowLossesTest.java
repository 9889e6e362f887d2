package io.runink.provenance.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.service.provenance.RowProvenance;
import io.runink.service.provenance.RowVerdict;
import io.runink.servicekit.testing.Samples;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The source did not pass a row on: either a rule dropped it, or the row limit excluded it. */
final class RowLossesTest {

    @ParameterizedTest
    @CsvSource({"DROP, false, DROPPED", "DROP, true, UNKNOWN", "QUARANTINE, true, UNREAD"})
    void theRulesAndLimitOfTheSourceDetermineTheCause(
            Action action, boolean limited, RowVerdict expected) {
        Rule rule =
                new Rule(
                        "r",
                        "r",
                        "r",
                        RuleClass.RECORD,
                        List.of("id"),
                        new TreeMap<>(),
                        action,
                        null);
        Contract tide =
                new Contract(
                        "Tide",
                        "tide",
                        "1.0.0",
                        "",
                        "Tide",
                        Samples.contract().fields(),
                        List.of(rule),
                        null,
                        null,
                        null);
        Map<String, List<String>> options = limited ? Map.of("take", List.of("3")) : Map.of();
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Warn",
                        "port",
                        new TreeMap<>(),
                        List.of(tide),
                        List.of(
                                new Node.Source(
                                        "tides",
                                        "csv://in.csv",
                                        "Tide",
                                        true,
                                        new TreeMap<>(options)),
                                new Node.Sink("high", "csv://out.csv", "Tide")),
                        List.of(new Edge("tides", "high", Edge.Kind.ROWS, "Tide")),
                        List.of(),
                        new TreeMap<>());

        assertThat(RowLosses.of(dag, Set.of("tides", "high"), Set.of(), Set.of(), null, List.of()))
                .containsExactly(
                        new RowProvenance.RowLoss(
                                "tides", expected, "reads csv://in.csv", List.of("high")));
    }
}
