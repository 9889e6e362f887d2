package io.runink.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.servicekit.deploy.PersonalColumns;
import io.runink.servicekit.testing.RegistryFixture;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PersonalColumnsTest {

    private static final Contract MARKED = RegistryFixture.person("1.0.0", "email");

    /** Returns a DAG with one step, whose contracts mark nothing as personal. */
    private static Dag through(Node.Work work) {
        return new Dag(
                Dag.FORMAT,
                "people",
                "",
                new TreeMap<>(),
                List.of(RegistryFixture.person("2.0.0")),
                List.of(
                        new Node.Source("in", "json://in.json", "Person", true),
                        new Node.Step("step", work, "Person", "Person", false),
                        new Node.Sink("out", "json://out.json", "Person")),
                List.of(
                        new Edge("in", "step", Edge.Kind.ROWS, "Person"),
                        new Edge("step", "out", Edge.Kind.ROWS, "Person")),
                List.of(),
                new TreeMap<>());
    }

    private static Set<String> hidden(String step, Map<String, List<String>> parameters) {
        Dag changed = through(new Node.Work.Plug(step, new TreeMap<>(parameters)));
        return PersonalColumns.hidden(List.of(RegistryFixture.dag(MARKED, false), changed));
    }

    @Test
    void aColumnThatIsComputedFromOneThatWasPersonalIsHidden() {
        assertThat(hidden("derive", Map.of("phone", List.of("upper(email)"))))
                .containsExactlyInAnyOrder("email", "phone");
    }

    @Test
    void allColumnsOfAProgramThatReceivesPersonalDataAreHidden() {
        assertThat(hidden("command", Map.of())).containsExactlyInAnyOrder("id", "email", "phone");
    }
}
