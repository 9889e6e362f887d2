package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.dag.DatasetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command finds the same local files and takes the same columns from their directories. */
final class LocalDirectoriesIT {

    private static final String TEAMS = "@source(\"csv://teams/**/*.csv\", contract=\"Row\")";
    private static final String OUT = "@sink(\"csv://out.csv\")";

    @TempDir Path folder;
    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        // The location of the workspace must not supply a column.
        Path workspace = Files.createDirectories(folder.toRealPath().resolve("id=0/site=ci"));
        herd = TestHerd.in(workspace).inThreads().grant("engines", "directories").apply();
        runi = herd.runi();
        runi.write(
                "Row.java",
                """
                import io.runink.api.*;
                @Contract(id = "team-row", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record Row(String id, String dept, int size) {}
                """);
        runi.write("teams/dept=a/0.csv", "id,size\np1,1\n");
        runi.write("teams/dept=b/0.csv", "id,size\np2,2\n");
        runi.write("teams/_SUCCESS", "");
    }

    private void scenario(String... tags) throws IOException {
        runi.write(
                "a.dsl",
                "@contract(\"Row.java\")\nScenario: A\n  " + String.join("\n  ", tags) + "\n");
    }

    private List<String> rows(String file) throws IOException {
        return Files.readAllLines(runi.folder().resolve(file)).stream().skip(1).toList();
    }

    @Test
    void allCommandsAndEnginesFindTheSameFilesAndColumns() throws IOException {
        assertThat(herd.run("head", "teams/**/*.csv").exits(0).out())
                .contains("dept", "p1")
                .doesNotContain("site ");
        herd.run("new", "teams/**/*.csv").exits(0);
        try (var contracts = Files.list(runi.folder().resolve("contracts"))) {
            assertThat(contracts.findFirst().orElseThrow())
                    .content()
                    .contains(" dept")
                    .doesNotContain(" site");
        }
        scenario(TEAMS, OUT);
        String staging = folder.resolve("dept=staged").toString();
        runi.run("engine", "add", "directories", "local:1", "--staging", staging).exits(0);
        herd.complete("a.dsl", "--on", "directories");
        assertThat(rows("out.csv")).containsExactly("p1,a,1", "p2,b,2");

        scenario(TEAMS.replace("**/*.csv", ""), OUT);
        assertThat(herd.run("run", "--scenario", "a.dsl").err())
                .contains("RNK-CONTROL-003", "(directory: 2, marker: 1)", "with '/**'")
                .doesNotContain("dept=a");

        scenario(TEAMS, "@sink(\"csv://lake/a/out.csv\")");
        Path file = runi.folder().resolve("a.dsl");
        Files.writeString(file, "@herd(\"" + herd.name() + "\")\n" + Files.readString(file));
        String deploy = "deploy --scenario a.dsl --name both --on-dataset csv://lake --on-dataset";
        assertThat(runi.run((deploy + " csv://other").split(" ", -1)).exits(0).err())
                .contains("RNK-CLI-066");
        herd.run("deployments", "remove", "both").exits(0);

        runi.write(
                "wait.dsl",
                "@timeout(1s)\nScenario: Wait\n  @task(\"wait\", file=\"teams/dept*\")\n");
        assertThat(herd.run("run", "--scenario", "wait.dsl").err())
                .contains("exceeded its timeout", "'dept=a' matches, but is a directory");
    }

    @Test
    void onlyADifferentValueInAFileCausesAWarning() throws IOException {
        runi.write(
                "Row.java",
                """
                import io.runink.api.*;
                @Contract(id = "team-row", version = "1.0.0")
                @Label(name = "personal-data", value = "none")
                record Row(String id, java.time.LocalDate day, int size) {}
                @Contract(id = "team-moved", version = "1.0.0")
                @Label(name = "personal-data", value = "none")
                record Moved(String id, java.time.LocalDate day, int size) {}
                """);
        runi.write("in/day=2026-01-31/size=01/0.csv", "id,day,size\np1,31.01.2026,1\n");
        scenario(
                "@source(\"csv://in/**\", contract=\"Row\", dates=\"dd.MM.yyyy\")",
                "@sink(\"parquet://lake/\", mode=\"append\", partition=[\"day\", \"size\"])");
        assertThat(herd.complete("a.dsl").path("warnings")).isEmpty();
        Path written = DatasetFiles.of(runi.folder().resolve("lake/**")).getFirst();
        Path moved = Files.createDirectories(runi.folder().resolve("moved/day=2026-02-01/size=1"));
        Files.copy(written, moved.resolve("0.parquet"));
        List<String> sources =
                List.of(
                        "lake/**/*.parquet\", contract=\"Row\"",
                        "moved/**\", contract=\"Moved\"",
                        "moved/**\", contract=\"Row\", columns-below=\".\"",
                        "moved/**\", contract=\"Row\", columns-below=\"none\"",
                        "moved/day=*\", contract=\"Row\", since=\"modified\"");
        List<String> tags = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            String end = sources.get(i).contains("since=") ? "/\", mode=\"append\"" : ".csv\"";
            tags.add("@source(\"parquet://%s, name=\"in%d\")".formatted(sources.get(i), i));
            tags.add("@sink(\"csv://%d%s, from=\"in%d\")".formatted(i, end, i));
        }
        scenario(tags.toArray(String[]::new));

        JsonNode warnings = herd.complete("a.dsl").path("warnings");
        assertThat(warnings.findValuesAsText("code"))
                .containsExactlyInAnyOrder("RNK-STORAGE-009", "RNK-STORAGE-012");
        assertThat(warnings.toString()).contains("'day=…'", "'Moved'", "columns-below", "'in4'");
        assertThat(List.of(rows("0.csv"), rows("3.csv"))).containsOnly(List.of("p1,2026-01-31,1"));
        assertThat(List.of(rows("1.csv"), rows("2.csv"))).containsOnly(List.of("p1,2026-02-01,1"));
    }

    @Test
    void anIncrementalSourceAndItsReplayHaveAPersonalColumnButDoNotRecordIt() throws IOException {
        String contract = Files.readString(runi.folder().resolve("Row.java"));
        runi.write("Row.java", contract.replace("String dept", "@Pii String dept"));
        scenario(
                TEAMS.replace("**/*.csv", "dept=*/*").replace(")", ", since=\"modified\")"),
                "@sink(\"csv://out/\", mode=\"append\")",
                "@dlq(\"json://rejected/\", mode=\"append\")");
        herd.complete("a.dsl");
        runi.write("teams/dept=c/0.csv", "id,size\np3,3\np4,many\n");
        runi.write("teams/dept=c/_SUCCESS", "");
        JsonNode report = herd.complete("a.dsl");
        String run = report.path("run").asText();
        assertThat(rows("out/" + run + ".csv")).containsExactly("p3,c,3");
        assertThat(report.toString())
                .contains("RNK-STORAGE-014", "dept=***/0.csv", "dept=***/_SUCCESS")
                .doesNotContain("dept=c");
        assertThat(runi.folder().resolve("rejected/" + run + ".json"))
                .content()
                .contains("dept=***")
                .doesNotContain("dept=c");

        JsonNode replay =
                runi.run("quarantine", "replay", run, "--set", "size = 4", "--json")
                        .exits(0)
                        .json();
        assertThat(rows("out/" + replay.path("run").asText() + ".csv")).containsExactly("p4,c,4");
    }

    @Test
    void anErasureReadsAnOutputAsItIsStoredAndSearchesTheNamesOfUnreadFiles() throws IOException {
        runi.write("teams/dept=b/C-10042.CSV", "id,size\np3,3\n");
        runi.write("teams/ada@example.org.pdf", "");
        scenario(TEAMS, "@sink(\"parquet://id=all/dept=every/out.parquet\")");
        JsonNode report = herd.complete("a.dsl");
        assertThat(report.path("warnings")).isEmpty();
        assertThat(runi.run("runs", "show", report.path("run").asText()).exits(0).out())
                .contains("'dept=b/C-10042.CSV' (unmatched), '_SUCCESS' (marker)", "'…@….pdf'");
        JsonNode named = herd.run("compliance", "erase", "C-10042", "--certify", "--json").json();
        assertThat(named.path("erased").asBoolean(true)).isFalse();
        assertThat(named.path("unsearched").toString()).contains("run records");

        Files.delete(runi.folder().resolve("teams/dept=a/0.csv"));
        JsonNode plan = herd.run("compliance", "erase", "p1", "--request", "--json").json();
        assertThat(plan.path("places").toString()).contains("out.parquet");
        runi.run("compliance", "approve", plan.path("request").asText()).exits(0);

        scenario("@source(\"parquet://id=all/**\", contract=\"Row\", columns-below=\"none\")", OUT);
        herd.complete("a.dsl");
        assertThat(rows("out.csv")).containsExactly("p2,b,2");
    }
}
