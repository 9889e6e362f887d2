package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DatasetResolverTest {

    @TempDir Path workspace;

    @BeforeEach
    void makeInput() throws IOException {
        Files.writeString(workspace.resolve("in.json"), "{}");
    }

    private RunRequest request(
            Map<String, String> inputs, Map<String, String> outputs, boolean dryRun) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("source", "json://in.json", "C", true),
                                new Node.Sink("sink", "json://out/good.json", "C"),
                                new Node.Dlq("dlq", "json://out/bad.json")),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return new RunRequest(
                new DagArchive(dag, "sha256:00", workspace.resolve("d.jar")),
                inputs,
                outputs,
                null,
                false,
                dryRun,
                dryRun ? workspace.resolve("rejected.json") : null,
                workspace);
    }

    private static SortedMap<String, String> resolve(RunRequest request) {
        return DatasetResolver.resolve(request, new StorePlugins());
    }

    private RunRequest remote(String sink, Map<String, String> outputs, boolean dryRun) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("source", "store://db:5000/a", "C", true),
                                new Node.Sink("sink", sink, "C"),
                                new Node.Dlq("dlq", null)),
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        RunPolicy.NONE,
                        new TreeMap<>(
                                Map.of(
                                        "source", new Authority(List.of(), List.of("db:5000")),
                                        "sink", new Authority(List.of(), List.of("db:5000")))));
        return new RunRequest(
                new DagArchive(dag, "sha256:00", workspace.resolve("d.jar")),
                Map.of(),
                outputs,
                null,
                false,
                dryRun,
                null,
                workspace);
    }

    @Test
    void anAddressInAnotherSystemIsNoPath() {
        assertThat(resolve(remote("store://db:5000/a", Map.of(), false)))
                .containsEntry("source", "store://db:5000/a")
                .containsEntry("sink", "store://db:5000/a")
                .doesNotContainKey("dlq");
        assertThat(resolve(remote("store://db:5000/a", Map.of("sink", "store://db/b"), false)))
                .containsEntry("sink", "store://db:5000/b");
        assertThat(resolve(remote("store://db:5000/a", Map.of(), true)))
                .containsEntry("sink", "store:///dev/null");
    }

    @Test
    void aHostThatTheScenarioDoesNotDeclareIsRefused() {
        assertThatThrownBy(() ->
                        resolve(
                                remote(
                                        "store://db:5000/a",
                                        Map.of("sink", "store://other/a"),
                                        false)))
                .hasMessageContaining("RNK-CONTROL-014")
                .hasMessageContaining("other:5000");
    }

    @Test
    void rejectedRowsGoToAFile() {
        assertThatThrownBy(() ->
                        resolve(
                                remote(
                                        "store://db:5000/a",
                                        Map.of("dlq", "store://db/rejected"),
                                        false)))
                .hasMessageContaining("RNK-CONTROL-007")
                .hasMessageContaining("rejected.json");
    }

    @Test
    void pathsAreRelativeToTheWorkspace() {
        assertThat(resolve(request(Map.of(), Map.of(), false)))
                .containsEntry("source", "json://" + workspace.resolve("in.json"))
                .containsEntry("sink", "json://" + workspace.resolve("out/good.json"))
                .containsEntry("dlq", "json://" + workspace.resolve("out/bad.json"));
    }

    @Test
    void aDryRunDiscardsRowsAndKeepsRejections() {
        assertThat(resolve(request(Map.of(), Map.of(), true)))
                .containsEntry("sink", "json:///dev/null")
                .containsEntry("dlq", "json://" + workspace.resolve("rejected.json"));
    }

    @Test
    void everyProblemIsReportedTogether() {
        assertThatThrownBy(() ->
                        resolve(
                                request(
                                        Map.of("source", "json://gone.json", "x", "json://y"),
                                        Map.of("dlq", "no uri"),
                                        false)))
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        e ->
                                assertThat(e.problems())
                                        .extracting(problem -> problem.code())
                                        .containsExactlyInAnyOrder(
                                                "RNK-CONTROL-003",
                                                "RNK-CONTROL-004",
                                                "RNK-CONTROL-007"));
    }

    @Test
    void aSourceOfALaterRunMayStillCome() throws IOException {
        Files.delete(workspace.resolve("in.json"));
        RunRequest request = request(Map.of(), Map.of(), false);
        assertThat(DatasetResolver.resolve(request, new StorePlugins(), false))
                .containsKeys("source", "sink", "dlq");
        assertThatThrownBy(() -> resolve(request)).hasMessageContaining("RNK-CONTROL-003");
    }

    @Test
    void anOutputIsNoFolder() throws IOException {
        Files.createDirectories(workspace.resolve("out/good.json"));
        assertThatThrownBy(() -> resolve(request(Map.of(), Map.of(), false)))
                .hasMessageContaining("RNK-CONTROL-013");
    }

    private RunRequest appending(String source, String sink, Map<String, String> outputs) {
        SortedMap<String, List<String>> append = new TreeMap<>(Map.of("mode", List.of("append")));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("source", source, "C", true),
                                new Node.Sink("sink", sink, "C", append),
                                new Node.Dlq("dlq", "json://bad/", append)),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return new RunRequest(
                new DagArchive(dag, "sha256:00", workspace.resolve("d.jar")),
                Map.of(),
                outputs,
                null,
                false,
                false,
                null,
                workspace);
    }

    @Test
    void anOutputThatGrowsIsAFolderUnlessTheRequestNamesAFile() {
        assertThat(resolve(appending("json://in.json", "json://out/", Map.of())))
                .containsEntry("sink", "json://" + workspace.resolve("out") + "/")
                .containsEntry("dlq", "json://" + workspace.resolve("bad") + "/");
        assertThat(
                        resolve(
                                appending(
                                        "json://in.json",
                                        "json://out/",
                                        Map.of("sink", "json://x.json", "dlq", "json://all/"))))
                .containsEntry("sink", "json://" + workspace.resolve("x.json"))
                .containsEntry("dlq", "json://" + workspace.resolve("all") + "/");
    }

    @Test
    void aFileIsInTheWayOfAFolder() {
        assertThatThrownBy(() -> resolve(appending("json://in.json", "json://in.json/", Map.of())))
                .hasMessageContaining("RNK-CONTROL-019")
                .hasMessageContaining("which is a file, not a directory");
    }

    @Test
    void aRunDoesNotReadTheFolderItAddsTo() throws IOException {
        Files.createDirectories(workspace.resolve("out"));
        Files.writeString(workspace.resolve("out/first.json"), "{}");
        for (String source : List.of("json://out", "json://out/*.json", "json://**.json")) {
            assertThatThrownBy(() -> resolve(appending(source, "json://out/", Map.of())))
                    .hasMessageContaining("RNK-CONTROL-006");
        }
        assertThat(resolve(appending("json://out/first.json", "json://out/", Map.of())))
                .containsKey("sink");
    }

    @Test
    void oneFileIsNotWrittenTwiceNorReadAndWritten() {
        assertThatThrownBy(() ->
                        resolve(request(Map.of(), Map.of("dlq", "json://out/good.json"), false)))
                .hasMessageContaining("RNK-CONTROL-006");
        assertThatThrownBy(
                        () -> resolve(request(Map.of(), Map.of("sink", "json://in.json"), false)))
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        e -> assertThat(e.exit()).isEqualTo(ExitStatus.BAD_INPUT));
    }
}
