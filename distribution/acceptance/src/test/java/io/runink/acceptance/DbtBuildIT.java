package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds one project with a dbt task and with {@code dbt build}, and compares the databases. For
 * another release, {@code -Drunink.dbt.runtime=SCRIPT} replaces {@code .ci/test-runtime}.
 */
final class DbtBuildIT {
    private static final Path CHECKOUT = Path.of(System.getProperty("runink.checkout"));

    /** Each line has a value in {@code vars}, its equivalent in dbt if that differs, and a use. */
    private static final String VARIABLES =
            """
            [eu, us]                    |                           | v | join("+")
            ["a, b", 1, [null]]         |                           |
            {b: 1, a: {c: [2.5, off]}}  |                           |
            {"a": 2027-03-28}           |                           |
            []                          |                           |
            null                        |                           |
            !!bool yes                  | yes                       |
            true                        |                           |
            -0.50                       |                           |
            !!float 1.5e+3              | 1.5e+3                    |
            1e3                         |                           |
            !!int 0x1F                  | 0x1F                      |
            !!int 1_000                 | 1_000                     |
            123456789012345678901       |                           |
            !!str '10'                  | '10'                      |
            !!str "a\\tb"               | "a\\tb"                   |
            !!str '''EU'''              | "'EU'"                    |
            NO                          | 'NO'                      |
            !!str 10                    |                           |
            Zürich 🚲                   |                           |
            2027-03-28                  |                           | v ~ v.year ~ v.strftime("%j")
            2027-03-28                  |                           | (v - day).replace(day=1)
            2027-03-28                  |                           | [v > v - day, v + day - v]
            2027-03-28T06:00:00+02:00   |                           | v.utcoffset()
            !!timestamp 2027-03-28      |                           |
            2027-03-28                  | '2027-03-28'              | v[:4] + v.replace("-", "")
            2027-03-28T06:00:00Z        | '2027-03-28T06:00:00Z'    |
            a, b                        | 'a, b'                    |
            a: b                        | 'a: b'                    |
            1 # c                       | '1 # c'                   |
            *.csv                       | '*.csv'                   |
            'a','b'                     | "'a','b'"                 |
            2027-13-01                  | '2027-13-01'              |
                                        | ''                        |
            {{ 1 + 1 }}                 | '{{ 1 + 1 }}'             |
            {text}                      | "a', b]"                  |
            [{text}, '{text}']          | ["a', b]", "a', b]"]      |
            {digits}                    | '10'                      |
            {{digits}: [{digits}]}      | {'10': ['10']}            |
            {k: {digits}, n: {count}}   | {k: '10', n: 3}           |
            !!str {count}               | '3'                       |
            {count}:{count}             | '3:3'                     |
            [{since}]                   | [2027-03-28]              |
            False                       |                           |
            """;

    /** The files besides the model of the variables. Each contributes to a relation. */
    private static final Map<String, String> FILES =
            Map.ofEntries(
                    Map.entry(
                            "dbt_project.yml",
                            """
                            name: same
                            profile: same
                            model-paths: [sql, ../common]
                            seed-paths: ["{{ env_var('SEEDS', 'seeds') }}"]
                            packages-install-path: vendor
                            flags: {allow_jinja_file_extensions: true}
                            """),
                    Map.entry("packages.yml", "packages: [{local: ../lib}]"),
                    Map.entry("../lib/dbt_project.yml", "name: lib"),
                    Map.entry("../lib/macros/m.sql", "{% macro one() %} 1 {% endmacro %}"),
                    Map.entry("../lib/models/packaged.sql", "select 'package' as a"),
                    Map.entry("../common/outside.sql", "select {{ lib.one() }} as a"),
                    Map.entry("sql/capitals.SQL", "select '{{ env_var(\"SEEDS\") }}' as a"),
                    Map.entry("sql/.drafts/hidden.sql", "select 'hidden' as a"),
                    Map.entry("sql/.drafts/ignored.sql", "select 'ignored' as a"),
                    Map.entry("sql/nested/dbt_project.yml", "name: nested"),
                    Map.entry("sql/nested/nested.sql", "select 'nested' as a"),
                    Map.entry("sql/unselected.sql", "select 'unselected' as a"),
                    Map.entry("sql/templated.sql.j2", "select 'templated' as a"),
                    Map.entry("sql/p.yaml", "models: [{name: outside, config: {alias: renamed}}]"),
                    Map.entry("sql/vat.sql", "select {{ var('vat', 0) }} as a"),
                    Map.entry("vars.yml", "vars: {vat: 19}"),
                    Map.entry("tables/seeded.csv", "a\n1\n"),
                    Map.entry(".dbtignore", "ignored.sql"),
                    Map.entry(
                            "selectors.yml",
                            """
                            selectors:
                              - name: most
                                default: true
                                definition: {union: ["fqn:*", {exclude: [unselected]}]}
                            """));

    private final PostgresServer server = PostgresServer.shared();
    private final List<List<String>> cases =
            VARIABLES
                    .lines()
                    .map(it -> Stream.of(it.split("\\|", 3)).map(String::strip).toList())
                    .toList();

    @TempDir Path folder;

    @AfterEach
    void drop() throws SQLException {
        server.execute("DROP SCHEMA IF EXISTS by_task, by_dbt CASCADE");
    }

    @Test
    void aTaskBuildsWhatDbtBuilds() throws Exception {
        TestHerd herd =
                TestHerd.in(Files.createDirectory(folder.resolve("workspace")))
                        .grant("commands", "python3")
                        .grant("runtimes", "dbt")
                        .grant("hosts", "localhost:" + server.port())
                        .apply();
        herd.secret("database", PostgresServer.PASSWORD);
        Runi runi = herd.runi();
        Runi shell = new Runi(runi.folder());
        String home = runi.home().toString();
        String script = System.getProperty("runink.dbt.runtime", CHECKOUT + "/.ci/test-runtime");
        String runtime =
                shell.program(script, "--dbt", ".", home, herd.name()).run().exits(0).out().strip();
        String adapter = CHECKOUT + "/distribution/acceptance/src/test/dbt/adapter";
        shell.program("cp", "-r", adapter, "adapter").run().exits(0);
        project(runi);
        scenario(runi, herd.name());

        Runi.Result task = runi.run("run", "--scenario", "s.dsl", "--env", "dev", "--json");
        String run = task.json().path("run").asText();
        assertThat(task.codes())
                .as(() -> task.out() + runi.run("runs", "logs", run).out())
                .doesNotContain("RNK-PROGRAM-009", "RNK-PROGRAM-010");
        task.exits(0);
        assertThat(task.json().path("warnings"))
                .filteredOn(it -> it.path("code").asText().equals("RNK-PROGRAM-012"))
                .extracting(it -> it.path("message").asText())
                .satisfiesExactlyInAnyOrder(
                        it -> assertThat(it).contains("'v2' has a member that looks like text"),
                        it -> assertThat(it).contains("'v17' is passed as text", "!!bool"));
        build(runi, runtime);

        assertThat(contents("by_task"))
                .containsExactlyElementsOf(contents("by_dbt"))
                .contains("variables (0,eu+us)", "hidden (hidden)", "renamed (1)", "seeded (1)")
                .noneMatch(it -> it.startsWith("ignored") || it.startsWith("unselected"));
    }

    private void project(Runi runi) throws IOException {
        for (var file : FILES.entrySet()) {
            runi.write(Path.of("p", file.getKey()).normalize().toString(), file.getValue());
        }
        Path vendor = Files.createDirectory(runi.folder().resolve("p/vendor"));
        Files.createSymbolicLink(vendor.resolve("lib"), runi.folder().resolve("lib"));
        List<String> rows = new ArrayList<>();
        for (List<String> it : cases) {
            rows.add(
                    "{%% set v = var('v%1$d') %%} select %1$d as n, $q${{ %2$s }}$q$ as v"
                            .formatted(rows.size(), it.get(2).isBlank() ? "[v]" : it.get(2)));
        }
        runi.write(
                "p/sql/variables.sql",
                "{% set day = modules.datetime.timedelta(1) %}"
                        + String.join("\nunion all ", rows));
    }

    private void scenario(Runi runi, String herd) throws IOException {
        runi.write("database.pem", server.ca());
        runi.write(
                "environments/dev.toml",
                """
                herd = "%s"
                [connections.warehouse]
                address = "postgres://localhost:%d/postgres"
                user = "postgres"
                secrets = ["database"]
                ca = "database.pem"
                """
                        .formatted(herd, server.port()));
        runi.write(
                "s.dsl",
                """
                @parameter("text", default="a', b]")
                @parameter("digits", default="10")
                @parameter("count", type="integer", default=3)
                @parameter("since", type="date", default="2027-03-28")
                Feature: Same
                Scenario: Same
                  @task("dbt", "p", on="postgres://{warehouse}/", schema="by_task", runtime="dbt",
                        files=["adapter/"], env=["PYTHONPATH=adapter", "SEEDS=tables"],
                        vars=[%s])
                """
                        .formatted(
                                IntStream.range(0, cases.size())
                                        .mapToObj(it -> "v" + it + "=" + cases.get(it).getFirst())
                                        .map(it -> it.replaceAll("[\\\\\"]", "\\\\$0"))
                                        .collect(Collectors.joining("\",\n\"", "\"", "\""))));
    }

    private void build(Runi runi, String runtime) throws IOException {
        runi.write(
                "p/profiles.yml",
                """
                same:
                  outputs:
                    default: {type: postgres, host: localhost, port: %d, user: postgres,
                      password: "%s", dbname: postgres, schema: by_dbt, threads: 4}
                """
                        .formatted(server.port(), PostgresServer.PASSWORD));
        List<String> entries = new ArrayList<>();
        for (List<String> it : cases) {
            entries.add("v" + entries.size() + ": " + it.get(it.get(1).isEmpty() ? 0 : 1));
        }
        new Runi(runi.folder().resolve("p"))
                .with("PYTHONPATH", "../adapter")
                .with("SEEDS", "tables")
                .with("DO_NOT_TRACK", "1")
                .program(runtime + "/bin/dbt", "build", "--vars", String.join("\n", entries))
                .run()
                .exits(0);
    }

    /** Returns every row of a schema, after the name of its relation. */
    private List<String> contents(String schema) throws SQLException {
        List<String> rows = new ArrayList<>();
        for (String table :
                server.query(
                        "SELECT table_name FROM information_schema.tables WHERE table_schema = '"
                                + schema
                                + "' ORDER BY 1")) {
            server.query("SELECT it::text FROM " + schema + "." + table + " it ORDER BY it")
                    .forEach(it -> rows.add(table + " " + it));
        }
        return rows;
    }
}
