package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Trigger.Arrival;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TriggerDatasetsTest {

    private static final Path WORKSPACE = Path.of("/work");

    @Test
    void whatIsAwaitedHasTheAddressThatRunsReport() {
        Trigger trigger =
                resolve(
                        List.of("json://out/../lake/a.json", "store://DB/orders"),
                        List.of("csv://inbox/*.csv"));

        assertThat(trigger.datasets())
                .containsExactly("json:///work/lake/a.json", "store://db:5000/orders");
        assertThat(trigger.arrivals())
                .containsExactly(new Arrival("csv:///work/inbox/*.csv", Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json://out/good.json", "csv://out", "json://out/*.json"})
    void aDeploymentDoesNotAwaitWhatItWrites(String uri) {
        assertThatThrownBy(() -> resolve(List.of(), List.of(uri)))
                .hasMessageStartingWith("RNK-CONTROL-026");
        assertThatThrownBy(() -> resolve(List.of("store://db:5000/own"), List.of()))
                .hasMessageStartingWith("RNK-CONTROL-026");
    }

    /** Release 1.1.0 accepted them, and their own runs start no others. */
    @ParameterizedTest
    @ValueSource(
            strings = {"store://db:5000/own/", "json:///work json:///other", "json:///rejected"})
    void aTriggerAboveTheOutputsIsAcceptedUnlessItLoops(String uris) {
        List<String> datasets = List.of(uris.split(" ", -1));
        assertThat(resolve(datasets, List.of()).datasets()).isEqualTo(datasets);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv://out/", "json:///work"})
    void aDeploymentDoesNotAwaitAnyDirectoryAboveItsOutputs(String uri) {
        assertThatThrownBy(() -> resolve(List.of(uri), List.of()))
                .hasMessageStartingWith("RNK-CONTROL-026");
    }

    @Test
    void aSimilarNameOrAFileTriggerAboveTheOutputsDirectoryIsNoCycle() {
        Trigger trigger = resolve(List.of("store://db/ow", "json://ou"), List.of("json:///work"));

        assertThat(trigger.datasets()).hasSize(2);
        assertThat(trigger.arrivals()).hasSize(1);
    }

    @Test
    void filesOfOtherSystemsCannotBeAwaited() {
        assertThatThrownBy(() -> resolve(List.of(), List.of("store://db:5000/a")))
                .hasMessageStartingWith("RNK-CONTROL-007");
    }

    @Test
    void dataIsAsFreshAsTheStrictestContractWantsIt() {
        Trigger agreed = new Trigger("", Trigger.UTC, Duration.ZERO).stale(Trigger.AS_AGREED);

        assertThat(resolve(agreed, fresh("P1D", ""), fresh("PT1H", ""), fresh("PT1M", "2026")))
                .isEqualTo(agreed.stale(Duration.ofHours(1)));
        assertThat(resolve(agreed.stale(Duration.ofHours(2)), fresh("PT1H", "")).stale())
                .isEqualTo(Duration.ofHours(2));
        assertThatThrownBy(() -> resolve(agreed)).hasMessageStartingWith("RNK-CONTROL-027");
    }

    private static Rule fresh(String within, String asOf) {
        return new Rule(
                "at.fresh." + within,
                "fresh",
                "fresh",
                RuleClass.DATASET,
                List.of("at"),
                new TreeMap<>(Map.of("within", List.of(within), "asOf", List.of(asOf))));
    }

    private static Trigger resolve(List<String> datasets, List<String> arrivals) {
        return resolve(
                new Trigger(
                        "",
                        Trigger.UTC,
                        Duration.ZERO,
                        datasets,
                        arrivals.stream()
                                .map(it -> new Arrival(it, Duration.ofSeconds(1)))
                                .toList(),
                        ""));
    }

    private static Trigger resolve(Trigger trigger, Rule... rules) {
        Contract contract =
                new Contract(
                        "C",
                        "c",
                        "1.0.0",
                        "",
                        "C",
                        List.of(
                                new Field(
                                        "at",
                                        "at",
                                        DataType.of(DataType.Kind.TIMESTAMP),
                                        false,
                                        null,
                                        null)),
                        List.of(rules),
                        null,
                        null,
                        null);
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(
                                new Node.Source("source", "json://in.json", "C", true),
                                new Node.Sink("sink", "json://out/good.json", "C"),
                                new Node.Sink("table", "store://db:5000/own", "C"),
                                new Node.Dlq("dlq", "json:///rejected/x/a.json")),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return TriggerDatasets.resolve(
                trigger,
                WORKSPACE,
                dag,
                new TreeMap<>(
                        Map.of(
                                "source", "json:///work/in.json",
                                "sink", "json:///work/out/good.json",
                                "dlq", "json:///rejected/x/a.json",
                                "table", "store://db:5000/own")),
                new StorePlugins());
    }
}
