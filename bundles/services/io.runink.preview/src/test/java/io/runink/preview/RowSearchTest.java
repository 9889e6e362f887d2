package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowSearchTest {

    /** The contract reader compiles equal sources once. */
    @Test
    void searchesForDifferentPersonsHaveTheSameSource(@TempDir Path root) throws IOException {
        ServiceBench bench = new ServiceBench(root);
        List<String> sources = new ArrayList<>();
        bench.compiler.problems = List.of(Samples.problem(ExitStatus.BAD_INPUT));
        bench.compiler.onCompile =
                it -> sources.add(TextFile.read(it.workspace().resolve("Look.java"), "source"));
        Files.writeString(bench.directory.resolve("in.csv"), "id\n");
        Contract contract = Samples.contract();
        Node.Source node = new Node.Source("in", "csv://in.csv", contract.name(), true);
        RowSearch.Source source = new RowSearch.Source(bench.directory, node, node.uri());

        for (int person = 1; person <= 2; person++) {
            RowSearch.Search search =
                    new RowSearch.Search(
                            "demo",
                            source,
                            contract,
                            contract.fields().getFirst(),
                            "4" + person,
                            person);
            assertThatThrownBy(() ->
                            new DefaultRowSearch(bench.services.provider())
                                    .find(bench.caller(), search))
                    .hasMessageContaining("RNK-TEST-001");
        }

        assertThat(sources).hasSize(2).containsOnly(sources.getFirst());
    }
}
