package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.TaskNode;
import io.runink.api.herd.Connection;
import io.runink.api.run.Bindings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TaskTagsTest {

    @TempDir Path folder;

    private Workspace workspace(String tags) throws IOException {
        return new Workspace(folder)
                .with(
                        "s.dsl",
                        "@parameter(\"country\", default=\"DE\")\nFeature: F\nScenario: S\n"
                                + tags.replace(';', '\n')
                                + "\n");
    }

    @Test
    void aWaitNeedsNeitherContractNorSinkAndItsFileIsBound() throws IOException {
        Dag dag =
                workspace("@task(\"wait\", file=\"csv://{inbox}/{country}/{day}.csv\")")
                        .compile("s.dsl")
                        .orThrow()
                        .dag();
        Bindings bindings =
                new Bindings(
                        "2027-03-28",
                        new TreeMap<>(Map.of("inbox", new Connection("in", new TreeMap<>()))),
                        new TreeMap<>(Map.of("country", "FR")),
                        new TreeMap<>());

        TaskNode task =
                TaskNode.of(TaskNode.resolve(bindings.effective(dag), Path.of("/w"))).orElseThrow();

        assertThat(dag.format()).isEqualTo(Dag.PROGRAMS);
        assertThat(task.describe()).isEqualTo("waits for /w/in/FR/2027-03-28.csv");
        assertThat(Bindings.problems(dag, Map.of()))
                .singleElement()
                .asString()
                .contains("connection 'inbox'");
        assertThat(TaskNode.of(dag.at(Map.of("task", "json:///a.json")))).isEmpty();
    }

    @Test
    void aTaskAfterABlankLineStaysInItsScenario() throws IOException {
        Workspace two = workspace(";@task(\"wait\", for=1m);Scenario: T;@task(\"wait\", for=2m)");

        Dag dag =
                two.compiler()
                        .compile(new DagCompiler.Request("s.dsl", "S", List.of(), "", folder))
                        .orThrow()
                        .dag();

        assertThat(TaskNode.of(dag).map(TaskNode::describe)).contains("waits 1m");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    @task("wiat", for=1m)                          | did you mean 'wait'?
                    @task("wait")                                  | requires exactly one of
                    @task("wait", for=1m, approval="go?")          | requires exactly one of
                    @task("wait", for="soon")                      | expected a duration
                    @task("wait", until="06:00")                   | not a time with an offset
                    @task("wait", for=1m, idempotent=true)         | no argument 'idempotent'
                    @task("wait", file="ftp://a/b")                | not a local file
                    @task("wait", for=1m);@task("wait", for=2m)    | '@task' is not allowed
                    @task("wait", for=1m);@sink("json://out.json") | '@sink' is not allowed
                    """)
    void anInvalidTaskIsReportedWithItsPosition(String tags, String message) throws IOException {
        assertThat(workspace(tags).problems("s.dsl"))
                .singleElement()
                .asString()
                .startsWith("RNK-TASK-001 s.dsl:")
                .contains(message);
    }
}
