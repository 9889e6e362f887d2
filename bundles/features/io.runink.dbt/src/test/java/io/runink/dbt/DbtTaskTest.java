package io.runink.dbt;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Program;
import io.runink.api.dag.TaskNode;
import io.runink.api.parameter.BoundValue;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.TaskDescriptor;
import io.runink.api.run.Bindings;
import io.runink.compile.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DbtTaskTest {

    private static final String ON = "on=\"postgres://{db}/\"";

    @TempDir Path folder;
    private Workspace workspace;

    @BeforeEach
    void project() throws IOException {
        List<String> options =
                Stream.concat(
                                Stream.of(
                                                "project",
                                                "on",
                                                "schema",
                                                "target",
                                                "profiles",
                                                "runtime")
                                        .map(it -> "dbt." + it + "=text::x"),
                                Stream.of(
                                                "select",
                                                "exclude",
                                                "vars",
                                                "files",
                                                "env",
                                                "connections")
                                        .map(it -> "dbt." + it + "=texts::x"))
                        .toList();
        var connector =
                new ConnectorDescriptor(
                        "dbt",
                        List.of("source"),
                        "dbt",
                        List.of(),
                        List.of(),
                        List.of(),
                        ConnectorDescriptor.PROGRAM,
                        0,
                        new ConnectorDescriptor.Description("", "dbt", ""),
                        "",
                        List.of(),
                        "",
                        List.of(TaskDescriptor.parse("dbt=:ok boolean:Runs dbt.", options)),
                        false);
        workspace =
                new Workspace(folder)
                        .with(DbtCheck::new)
                        .with(new Plugin("dbt", "1", "00", folder, List.of(connector), List.of()));
        files("dbt_project.yml models/a.sql");
    }

    private void files(String names) throws IOException {
        for (String name : names.split(" ", -1)) {
            workspace.with(name, "");
        }
    }

    private Workspace task(String options) throws IOException {
        return workspace.with(
                "s.dsl",
                "@parameter(\"country\", default=\"DE\")\nFeature: F\nScenario: S\n"
                        + "@task(\"dbt\", "
                        + options
                        + ")\n");
    }

    private Dag dag(String options) throws IOException {
        return task(options).compile("s.dsl").orThrow().dag();
    }

    private Program program(String options) throws IOException {
        return Program.of(TaskNode.of(dag(options)).orElseThrow().source()).orElseThrow();
    }

    private String problems() throws IOException {
        return String.join("\n", task(ON).problems("s.dsl"));
    }

    @Test
    void theConnectionComesFirstAndASeedMayBeLarge() throws IOException {
        files("p/dbt_project.yml p/.dbtignore p/profiles.yml p/models/profiles.yml p/target/a.sql");
        workspace.with("p/seeds/a.csv", "1\n".repeat(1 << 20));

        Program program = program("\"p/\", connections=[\"b\"], env=[\"H={db.host}\"], " + ON);

        assertThat(program.argv()).containsExactly("python3");
        assertThat(program.connections()).containsExactly("db", "b");
        assertThat(program.files())
                .containsExactly(
                        "p/.dbtignore",
                        "p/dbt_project.yml",
                        "p/models/profiles.yml",
                        "p/seeds/a.csv");
        assertThat(program("\"./p\", profiles=\"p/profiles.yml\"").files())
                .contains("p/profiles.yml");
    }

    @Test
    void aSearchOfTheRootOmitsOutputsSecretsAndEnvironments() throws IOException {
        files("target/a.sql logs/a.md v/pyvenv.cfg v/a.py secrets/h/a.yml herds/h/a.csv .x/a.sql");
        workspace
                .with("profiles.yml", "p:\n  outputs: {}")
                .with(
                        "dbt_project.yml",
                        """
                        name: a
                        name: b
                        <<: {model-paths: &all ["{{ env_var('MODELS', '.') }}"]}
                        seed-paths: *all
                        """);
        files("b.csv");

        assertThat(program(ON).files()).containsExactly("b.csv", "dbt_project.yml", "models/a.sql");
    }

    @Test
    void packagesMustBeInstalledAndALocalOneAppearsAtItsLink(@TempDir Path outside)
            throws IOException {
        workspace.with("packages.yml", "packages: [{package: a/u}, {local: lib}]");
        files("dbt_packages/u/dbt_project.yml dbt_packages/u/macros/m.sql lib/dbt_project.yml");
        files("dbt_packages/u/integration_tests/models/a.sql");
        assertThat(problems()).contains("dbt deps");

        Files.createSymbolicLink(folder.resolve("dbt_packages/l"), folder.resolve("lib"));
        assertThat(program(ON).files())
                .contains("dbt_packages/u/macros/m.sql", "lib/dbt_project.yml")
                .noneMatch(it -> it.contains("integration_tests"));
        assertThat(TaskNode.of(dag(ON)).orElseThrow().values(Program.LINKED))
                .containsExactly("lib/dbt_project.yml", "dbt_packages/l/dbt_project.yml");

        workspace.with("package-lock.yml", "packages: [{name: indirect}]");
        assertThat(problems()).contains("requires packages");

        Files.createFile(outside.resolve("dbt_project.yml"));
        Files.createSymbolicLink(folder.resolve("dbt_packages/o"), outside);
        assertThat(problems()).contains("outside the workspace");
    }

    @Test
    void theDayIsFilledAndParametersArePassed() throws IOException {
        Dag dag = dag(ON + ", vars=[\"d={day}\", \"c={country}\"]");
        var bindings =
                new Bindings(
                        "2027-03-28",
                        new TreeMap<>(),
                        new TreeMap<>(Map.of("country", "FR")),
                        new TreeMap<>());

        TaskNode task = TaskNode.of(bindings.effective(dag)).orElseThrow();

        assertThat(Placeholders.of(dag)).containsExactly("{day}");
        assertThat(task.values("vars")).containsExactly("d=2027-03-28", "c={country}");
        assertThat(task.values("on")).containsExactly("postgres://{db}/");
        assertThat(task.values(BoundValue.OPTION)).contains("country:string:FR");
    }

    @Test
    void theFilesMustFitIntoASandbox() throws IOException {
        for (int i = 0; i < 1_700; i++) {
            files("models/" + i + "/a.sql");
        }
        assertThat(problems()).contains("1702 files in 1701 directories");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    schema="a"                          | does not specify a database
                    on="postgres://u:hidden@h/d"        | SCHEME://{connection}/
                    on="postgres://{db}/mart"           | SCHEME://{connection}/
                    on="mysql://{db}/"                  | no profile can be generated
                    profiles="models/a.sql", schema="a" | cannot be combined
                    profiles="none.yml"                 | 'none.yml' does not exist
                    ON, project="models"                | 'models/dbt_project.yml' does not exist
                    ON, project="../p"                  | outside the workspace
                    ON, connections=["{b}"]             | not a valid connection name
                    ON, vars=["a"]                      | NAME=VALUE
                    ON, vars=["a=1", "a=2"]             | assigned twice
                    ON, vars=["a={secret:b}"]           | cannot contain a secret
                    ON, select="tag:{contry}"           | did you mean '{country}'
                    """)
    void anInvalidOptionIsReported(String options, String message) throws IOException {
        assertThat(task(options.replace("ON", ON)).problems("s.dsl"))
                .singleElement()
                .asString()
                .contains("s.dsl:4", message)
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: [                     | not valid YAML in line 1
                    model-paths: [../m]      | outside the workspace
                    seed-paths: [secrets]    | reserved
                    model-paths: ["{{ x }}"] | cannot be determined
                    """)
    void anUnusableProjectIsReported(String settings, String message) throws IOException {
        workspace.with("dbt_project.yml", settings);
        assertThat(problems()).contains("RNK-COMPILE-048", message);
    }

    @Test
    void aProjectIsNotASource() throws IOException {
        workspace
                .with(
                        "K.java",
                        "@io.runink.api.Contract(id=\"k\", version=\"1.0.0\")"
                                + " record K(String a) {}")
                .with("s.dsl", "Scenario: S\n@source(\"dbt://p\")\n@sink(\"json://o.json\")\n");
        assertThat(workspace.problems("s.dsl", "K.java"))
                .anyMatch(it -> it.contains("is not a dataset"));
    }

    @Test
    void withoutThisModuleTheTaskDoesNotCompile() throws IOException {
        workspace.withoutTools();

        assertThat(problems())
                .contains("cannot be checked, because the module for 'dbt' did not start");
    }
}
