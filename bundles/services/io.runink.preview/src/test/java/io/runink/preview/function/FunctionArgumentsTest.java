package io.runink.preview.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.preview.DefaultRowSearch;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FunctionArgumentsTest {

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }

    private static Object text(List<String> values) throws ReflectiveOperationException {
        Method get =
                new Loader().define(FunctionArguments.classFile(values)).getDeclaredMethod("get");
        get.setAccessible(true);
        return get.invoke(null);
    }

    @Test
    void theClassHasAllValuesHoweverLongTheyAre() throws ReflectiveOperationException {
        List<String> many = IntStream.range(0, 100_000).mapToObj(it -> it + "東😀").toList();

        assertThat(text(List.of("a", "", "\"b\\"))).isEqualTo("a\n\n\"b\\");
        assertThat(text(many)).isEqualTo(String.join("\n", many));
    }

    @Test
    void aValueCannotBecomeTwo() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FunctionArguments.classFile(List.of("a\nb")));
    }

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
