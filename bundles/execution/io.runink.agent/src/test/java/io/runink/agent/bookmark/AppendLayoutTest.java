package io.runink.agent.bookmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AppendLayoutTest {

    @Test
    void aDirectoryThatCannotBeListedCausesAWarning(@TempDir Path folder) throws IOException {
        // Unlike missing permissions, a path that exceeds PATH_MAX also fails for root.
        String deep = ("d".repeat(200) + "/").repeat(12);
        Path lower = folder.resolve("lower");
        Files.createDirectories(lower.resolve(deep));
        Path moved =
                Files.move(lower, Files.createDirectories(folder.resolve(deep)).resolve("lower"));
        String uri = "parquet://" + folder + "/";
        Field tags =
                new Field(
                        "tags", "tags", DataType.list(DataType.parse("string")), false, null, null);
        Dag dag =
                new Dag(
                        Dag.APPENDING,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(
                                new Contract(
                                        "C",
                                        "c",
                                        "1.0.0",
                                        "",
                                        "",
                                        List.of(tags),
                                        List.of(),
                                        null,
                                        null,
                                        null)),
                        List.of(
                                new Node.Sink(
                                        "out",
                                        uri,
                                        "C",
                                        new TreeMap<>(Map.of("mode", List.of("append"))))),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        Assignment run =
                Samples.assignment("r1")
                        .resolved(new TreeMap<>(Map.of("out", uri + "r1.parquet")), "/w");
        List<Problem> warnings = new ArrayList<>();
        try {
            assertThat(AppendLayout.apply(dag, run, List.of("out"), BarnImage.EMPTY, warnings::add))
                    .isEqualTo(dag);
        } finally {
            Files.move(moved, lower);
        }
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-AGENT-053");
    }
}
