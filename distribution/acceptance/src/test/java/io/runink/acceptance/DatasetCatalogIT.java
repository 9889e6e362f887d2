package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One pipeline copies persons to a file for each day, and to a table. */
final class DatasetCatalogIT extends ItemPipelines {

    private static final String ROWS = "id,amount,version,email\n1,5,1,ada@example.org\n";

    private void pipeline(String mask) throws IOException {
        runi.write(
                "load.dsl",
                """
                @contract("Item.java")
                Scenario: Load
                  @source("csv://in-a.csv", contract="Item", name="a")
                  @step("mask", %s, from="a", name="masked-a")
                  @sink("csv://days/{day}.csv", from="masked-a", name="days")
                  @source("csv://in-b.csv", contract="Item", name="b")
                  @step("mask", from="b", name="masked-b")
                  @sink(%s"upsert", from="masked-b", name="table")
                  @dlq("json://rejected/{day}.json")
                """
                        .formatted(mask, TARGET.replace("k.target", "k.listed")));
    }

    private String show(String name) {
        return herd.run("datasets", "show", name).exits(0).out();
    }

    @Test
    void everyReportDescribesTheSameRealDatasets() throws Exception {
        // The records of other herds describe the table that the other classes share.
        database.execute(
                "ALTER TABLE k.target RENAME TO listed", "ALTER TABLE k.listed ADD email text");
        runi.given("a pepper that is long enough for a key")
                .run("secrets", "put", "pepper")
                .exits(0);
        contract(
                "@Label(name = \"subject-key\", value = \"id\")",
                "long version, @Pii String email");
        runi.write("in-a.csv", ROWS + "2,-7,1,bob@example.org\n");
        runi.write("in-b.csv", ROWS);
        pipeline("columns=[\"email\"], with=\"partial\"");
        runi.run(
                        "deploy",
                        "--scenario",
                        "load.dsl",
                        "--name",
                        "load",
                        "--on-hook",
                        "load",
                        "--partition",
                        "day")
                .exits(0);
        assertThat(show("k.listed"))
                .contains("no rows yet")
                .containsPattern("write +Load +table +- +load");

        String run = load("--partition", "2026-01-01").path("run").asText();
        replay(run, NEGATE);
        pipeline("columns=[\"email\"], key=\"pepper\"");
        runi.write("in-a.csv", ROWS);
        load("--partition", "2026-01-02");
        runi.write("sample.csv", ROWS);
        runi.write(
                "sample.dsl",
                Files.readString(folder.resolve("load.dsl"))
                        .replaceAll("(?m)^.*(\"b\"|masked-b).*\n", ""));
        runi.run("audit", "--scenario", "sample.dsl", "--golden", "sample.csv").exits(0);
        String audit = herd.json("runs", "list").findValues("run").getFirst().asText();
        runi.run("head", "csv://in-a.csv").exits(0);

        assertThat(show("days/2026-01-01.csv"))
                .contains(
                        "pseudonym (secret 'pepper') in rows of 2026-01-02",
                        "partial in older rows of 2026-01-01")
                .containsPattern("replay +2026-01-01");
        assertThat(show("postgres://{db}/k.listed"))
                .containsPattern("id +.*subject key")
                .contains(run);
        assertThat(show("in-b.csv"))
                .contains("Its readers declare")
                .containsPattern("read +Load +b");
        assertThat(show("rejected/*.json")).contains("dead-letter queue has rejected rows");
        JsonNode listed = herd.json("datasets", "list").path("datasets");
        assertThat(listed)
                .map(it -> it.path("uri").asText().replaceFirst(".*/", ""))
                .containsExactly("*.csv", "in-a.csv", "in-b.csv", "*.json", "postgres.k.listed");

        assertThat(runi.home().resolve("lineage/" + audit + ".jsonl"))
                .content()
                .contains("Load.a")
                .doesNotContain("in-a.csv", "sample.csv", "/audit/");
        String replay =
                herd.json("datasets", "show", "days/{day}.csv").at("/changes/1/reference").asText();
        for (List<String> command :
                List.of(
                        List.of("compliance", "retention", "--herd", herd.name()),
                        List.of("compliance", "personal", "--herd", herd.name()),
                        List.of("compliance", "records", "--herd", herd.name()),
                        List.of("lineage", "csv://in-a.csv"),
                        List.of("runs", "show", replay),
                        List.of("runs", "receipt", replay, "--unchanged"))) {
            String report = runi.run(command.toArray(String[]::new)).toString();
            assertThat(report)
                    .doesNotContain("/dev/null", "sample.csv", "runink-scratch", "/audit/");
        }
    }
}
