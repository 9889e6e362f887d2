package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.workflow.WorkflowRules;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkflowTagsTest {
    private static final String FEATURE =
            """
            Feature: Nightly

            FIRST
            Scenario: Load
              @source("csv://in.csv", contract="Row")
              @sink("json://loaded.json")

            SECOND
            Scenario: Copy
              @source("json://loaded.json", contract="Row")
              @sink("json://copy.json")
            """;

    @TempDir Path folder;

    private Outcome<DagCompiler.Compiled> compile(String scenario, String first, String second)
            throws IOException {
        return new Workspace(folder)
                .with(
                        "Row.java",
                        "@io.runink.api.Contract(id = \"row\", version = \"1.0.0\")"
                                + " record Row(String id) {}")
                .with("s.dsl", FEATURE.replace("FIRST", first).replace("SECOND", second))
                .compiler()
                .compile(
                        new DagCompiler.Request(
                                "s.dsl", scenario, List.of("Row.java"), "", folder));
    }

    private Dag dag(String scenario, String first, String second) throws IOException {
        return compile(scenario, first, second).orThrow().dag();
    }

    private String problems(String second) throws IOException {
        return compile("Copy", "@workflow", second)
                        instanceof Outcome.Refused<DagCompiler.Compiled> it
                ? it.problems().stream().map(Problem::text).collect(Collectors.joining("\n"))
                : "";
    }

    @Test
    void aFeatureThatOnlyOrdersItsScenariosIsUnchanged() throws IOException {
        Dag dag = dag("Copy", "", "@requires(\"Load\")");
        assertThat(dag.format()).isEqualTo(Dag.FORMAT);
        assertThat(Json.text(dag.policy())).doesNotContain("step");
    }

    @Test
    void readingAnOutputIsARequirementUnlessATagStatesAnother() throws IOException {
        assertThat(Objects.requireNonNull(dag("Copy", "@workflow", "").policy().step()).describe())
                .isEqualTo("after 'Load'");
        Dag dag = dag("Copy", "", "@requires(\"Load\", on=\"end\", when=\"quarantined < 5%\")");
        assertThat(dag.format()).isGreaterThan(Dag.BOUND);
        assertThat(Objects.requireNonNull(dag.policy().step()).describe())
                .isEqualTo("on end of 'Load' when quarantined < 5%");
    }

    @Test
    void dagsOutOfOrderAreNoWorkflow() throws IOException {
        List<Dag> dags = List.of(dag("Load", "@workflow", ""), dag("Copy", "@workflow", ""));
        assertThat(WorkflowRules.steps(dags)).hasSize(2);
        assertThatThrownBy(() -> WorkflowRules.steps(dags.reversed()))
                .hasMessageStartingWith("RNK-WORKFLOW-002");
    }

    @Test
    void wrongTagsAreReportedWithTheirPosition() throws IOException {
        assertThat(problems("@requires(\"Load\", on=\"fail\")"))
                .startsWith("RNK-WORKFLOW-001 s.dsl:8:19: 'on' of '@requires' is 'fail'");
        assertThat(problems("@requires(\"Load\", when=\"writen > 0\")"))
                .startsWith("RNK-WORKFLOW-001 s.dsl:8:25:");
        assertThat(problems("@requires(when=\"written > 0\")")).contains("exactly one scenario");
        assertThat(problems("@requires(\"Load\", when=\"result.n == '1'\")"))
                .contains("has no result rows");
        assertThat(problems("@every(day)")).contains("move it above 'Feature:'");
        assertThat(problems("@each(\"Lod\")")).startsWith("RNK-COMPILE-025");
        assertThat(problems("@each(\"Load\", together=0)"))
                .contains("no parameter of its own", "expected 1 to 1000");
        assertThat(problems("@each(\"Load\")\n@parameter(\"region\")"))
                .contains("same URI for several rows");
    }
}
