package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Rules.Overlap;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.Priority;
import io.runink.api.run.RunRequest;
import io.runink.control.partition.PartitionCheck;
import io.runink.control.partition.PartitionFiller;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartitionCheckTest {

    @TempDir Path workspace;

    private RunRequest request(String source, String sink, Map<String, List<String>> mode) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("in", source, "C", true),
                                new Node.Sink("out", sink, "C", new TreeMap<>(mode)),
                                new Node.Dlq("dlq", null)),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return new RunRequest(
                new DagArchive(dag, "sha256:00", workspace.resolve("d.jar")),
                Map.of(),
                Map.of(),
                null,
                false,
                false,
                null,
                workspace);
    }

    private static Rules rules(Partition partition, Overlap overlap) {
        return new Rules(Rules.Late.ALL, overlap, null, Priority.LIVE, "", partition);
    }

    private static void check(RunRequest request, Partition partition) {
        PartitionCheck.check(request, rules(partition, Overlap.WAIT), new StorePlugins());
    }

    private static List<String> codes(Runnable refused) {
        RuninkException e = catchThrowableOfType(RuninkException.class, refused::run);
        return e.problems().stream().map(Problem::code).toList();
    }

    @Test
    void eachPartitionHasAnOutputOfItsOwn() {
        assertThatCode(() ->
                        check(
                                request("csv://{day-1}.csv", "csv://{day}.csv", Map.of()),
                                Partition.DAY))
                .doesNotThrowAnyException();
        RunRequest monthly = request("csv://{day}.csv", "csv://{month}.csv", Map.of());
        assertThat(codes(() -> check(monthly, Partition.DAY))).containsExactly("RNK-CONTROL-022");
        assertThatCode(() ->
                        check(
                                request(
                                        "csv://{day}.csv",
                                        "csv://all/",
                                        Map.of("mode", List.of("append"))),
                                Partition.DAY))
                .doesNotThrowAnyException();
        assertThatCode(() ->
                        check(
                                request("csv://{day}.csv", "csv:///dev/null", Map.of()),
                                Partition.DAY))
                .doesNotThrowAnyException();
    }

    @Test
    void runsForPartitionsFollowEachOther() {
        RunRequest daily = request("csv://{day}.csv", "csv://out/{day}.csv", Map.of());

        assertThat(
                        codes(() ->
                                PartitionCheck.check(
                                        daily,
                                        rules(Partition.DAY, Overlap.TOGETHER),
                                        new StorePlugins())))
                .containsExactly("RNK-CONTROL-023");
    }

    @Test
    void aPlaceholderNeedsAPartitionThatFillsIt() {
        RunRequest daily = request("csv://{day}.csv", "csv://out/{day}.csv", Map.of());

        assertThat(codes(() -> check(daily, Partition.NONE))).containsExactly("RNK-CONTROL-021");
        assertThat(codes(() -> check(daily, Partition.MONTH))).containsExactly("RNK-CONTROL-021");
        assertThat(codes(() -> PartitionFiller.fill(daily.partitioned("yesterday"))))
                .containsExactly("RNK-CONTROL-025");
        assertThat(DatasetResolver.resolve(daily.sampled(), new StorePlugins(), false))
                .as("only a filled request is resolved")
                .containsEntry("in", "csv://" + workspace.resolve("{day}.csv"));
        assertThat(
                        DatasetResolver.resolve(
                                PartitionFiller.fill(daily.sampled()), new StorePlugins(), false))
                .containsEntry("in", "csv://" + workspace.resolve("2026-01-01.csv"));
    }

    @Test
    void aManualRunOfADeploymentIsAskedForItsPartitionAndNotToDeployAgain() {
        RunRequest daily = request("csv://{day}.csv", "csv://out/{day}.csv", Map.of());

        assertThatThrownBy(() -> PartitionFiller.fill(daily.inPlaceOf("settle", "")))
                .hasMessageStartingWith("RNK-CONTROL-021")
                .hasMessageContaining("partition of deployment 'settle' to run with '--partition")
                .hasMessageNotContaining("deploy with");
    }

    @Test
    void aSourceThatReadsOnHasNoPartitions() {
        RunRequest reading = request("store://db:5000/a", "csv://out/{day}.csv", Map.of());
        Dag dag = reading.archive().dag();
        Node.Source since =
                new Node.Source(
                        "in",
                        "store://db:5000/a",
                        "C",
                        true,
                        new TreeMap<>(Map.of("since", List.of("id"))));
        Dag changed =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(since, dag.node("out"), dag.node("dlq")),
                        List.of(),
                        List.of(),
                        new TreeMap<>());

        assertThat(
                        codes(() ->
                                check(
                                        reading.filled(
                                                new DagArchive(changed, "sha256:00", workspace),
                                                Map.of(),
                                                Map.of()),
                                        Partition.DAY)))
                .containsExactly("RNK-CONTROL-024");
    }
}
