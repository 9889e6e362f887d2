package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** New masks and secrets, lost changes and erasures concern rows that regular runs leave alone. */
final class StoredRowStatesIT extends ItemPipelines {
    private static final String SINCE = TABLE + ", since=\"version\"";
    private static final String PSEUDONYM =
            "@Pii @Mask(value = Masking.PSEUDONYM, key = \"people\")";

    private void people(String version, String marks) throws IOException {
        runi.write(
                "Item.java",
                """
                import io.runink.api.*;
                @Contract(id = "%s", version = "%s") @Label(name = "subject-key", value = "id")
                record Item(@PrimaryKey long id, @GreaterThan("0") long amount, long version,
                    %s String note) {}
                """
                        .formatted(herd.name(), version, marks));
    }

    private Runi.Result run(String name, String source, String step, String sink, String... options)
            throws IOException {
        runi.write(
                name + ".dsl",
                """
                @contract("Item.java")
                Scenario: %s
                  @source(%s, contract="Item", name="s")
                  %s
                  @sink(%s)
                """
                        .formatted(name, source, step, sink));
        return runi.run(
                        Stream.concat(
                                        Stream.of("run", "--scenario", name + ".dsl"),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .exits(0);
    }

    /** Runs a task that writes the table of its name. */
    private void task(String name, String script) throws IOException {
        runi.write(
                name + ".dsl",
                """
                Scenario: %1$s
                  @task("sql", query="%2$s", on="postgres://{db}/", idempotent=true, reads="postgres://{db}/k.target", writes="postgres://{db}/k.%1$s")
                """
                        .formatted(name, script));
        runi.run("run", "--scenario", name + ".dsl").exits(0);
    }

    @BeforeEach
    void addNotes() throws Exception {
        database.execute(
                "ALTER TABLE k.source ADD note text",
                "ALTER TABLE k.target ADD note text",
                "INSERT INTO k.source VALUES (1, 5, 1, 'clear-one'), (2, 7, 2, 'clear-two')");
        people("1.0.0", "");
    }

    private void secret(String letter) {
        runi.given(letter.repeat(40)).run("secrets", "put", "people").exits(0);
    }

    /** Returns the columns of the target that 'masking' reports, and then those of 'find'. */
    private List<String> unmasked() {
        JsonNode faults =
                herd.run("compliance", "masking", "--herd", herd.name(), "--json")
                        .json()
                        .path("faults");
        JsonNode found =
                herd.run("compliance", "find", "1", "--herd", herd.name(), "--json").json();
        return Stream.concat(
                        faults.findValuesAsText("column").stream(),
                        found.findParents("clear").stream()
                                .filter(it -> it.path("dataset").asText().endsWith("k.target"))
                                .flatMap(it ->
                                        OperatedHerd.items(it.path("clear")).map(JsonNode::asText)))
                .toList();
    }

    private List<String> notes() throws SQLException {
        return database.query("SELECT note FROM k.target ORDER BY id");
    }

    @Test
    void anIncrementalTableIsOutdatedUntilItsRowsHaveTheNewMaskAndSecret() throws Exception {
        run("Load", SINCE, "", TARGET + "\"upsert\"");
        secret("a");
        people("2.0.0", PSEUDONYM);
        Path load = folder.resolve("Load.dsl");
        Files.writeString(load, Files.readString(load).replace("@sink", "@step(\"mask\")\n@sink"));
        runi.run("deploy", "--scenario", "Load.dsl", "--name", "next", "--on-hook", "next")
                .exits(0);
        assertThat(unmasked()).as("before the deployment runs").containsExactly("note", "note");
        herd.run("deployments", "remove", "next").exits(0);
        assertThat(run("Load", SINCE, "@step(\"mask\")", TARGET + "\"upsert\"").err())
                .contains("RNK-AGENT-130", "a weaker mask in column 'note'");
        assertThat(herd.states()).containsEntry("k.target", "outdated");

        assertThat(unmasked()).containsExactly("note", "note");

        // An upsert cannot overwrite the rows that the source no longer has.
        assertThat(herd.run("refresh").exits(1).out())
                .contains("did not overwrite", "--accept 'Load'");
        List<String> masked = notes();
        assertThat(masked).noneMatch(it -> it.startsWith("clear"));
        herd.json("refresh", "--accept", "Load");
        secret("a");
        assertThat(herd.states()).containsEntry("k.target", "current");
        assertThat(unmasked()).isEmpty();

        secret("b");
        assertThat(herd.run("today").out()).contains("outdated", "another secret");
        herd.run("refresh").exits(1);
        assertThat(notes()).doesNotContainAnyElementsOf(masked);
    }

    @Test
    void aNewMaskOutdatesPastPartitions() throws Exception {
        run("Load", TABLE, "", "\"csv://{day}.csv\"", "--partition=2026-03-01");
        people("2.0.0", "@Pii @Mask(Masking.REDACT)");
        run("Load", TABLE, "@step(\"mask\")", "\"csv://{day}.csv\"", "--partition=2026-03-02");

        assertThat(herd.states())
                .containsEntry("2026-03-01.csv", "outdated")
                .containsEntry("2026-03-02.csv", "current");
        assertThat(herd.run("refresh").exits(1).out()).contains("--partition 2026-03-01");

        run("Load", TABLE, "@step(\"mask\")", "\"csv://{day}.csv\"", "--partition=2026-03-01");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @Test
    void aRejectedChangeThatIsNotRetainedLeavesItsTableIncomplete() throws Exception {
        run("Load", SINCE, "", TARGET + "\"upsert\"");
        database.execute("UPDATE k.source SET amount = -1, version = 3 WHERE id = 2");
        run("Load", SINCE, "", TARGET + "\"upsert\"");
        run("Full", TABLE, "", "\"csv://full.csv\"");

        assertThat(herd.states())
                .containsEntry("k.target", "incomplete")
                .containsEntry("full.csv", "current");
        assertThat(runi.run("verify", "--scenario", "Load.dsl").exits(1).out())
                .contains("different", "not retained");
        assertThat(herd.run("refresh").exits(1).out())
                .contains("it has run, but", "--accept 'Load'");

        database.execute("UPDATE k.source SET amount = 9 WHERE id = 2");
        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,9");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @Test
    void anOpenRowWhoseQueueExpiresIsALostChange() throws Exception {
        scenario(SINCE, TARGET + "\"upsert\"");
        database.execute("UPDATE k.source SET amount = -1 WHERE id = 2");
        Path queue = runi.home().resolve("quarantine/" + load().path("run").asText() + ".jsonl");
        Files.setLastModifiedTime(queue, FileTime.from(Instant.now().minus(Duration.ofDays(60))));

        runi.run("config", "set", "retention", "quarantine-days", "30").exits(0);
        Waits.await().until(() -> Files.notExists(queue));
        Files.delete(folder.resolve("rejected.json"));

        assertThat(herd.run("datasets", "status").out())
                .containsPattern("incomplete .* not retained");
    }

    @Test
    void anErasureOutdatesAllReadersAndALiftTheLoad() throws Exception {
        String copy = "\"postgres://{db}/k.target\"";
        String total = "@step(\"sql\", \"SELECT sum(amount)::bigint AS total FROM s\")";
        run("Load", SINCE, "", TARGET + "\"upsert\"");
        run("Mart", copy, total, "\"csv://mart.csv\"");
        run("Totals", copy + ", since=\"version\"", total, "\"csv://totals/\", mode=\"append\"");
        run("Log", copy + ", since=\"version\"", "", "\"csv://log/\", mode=\"append\"");
        database.execute(
                "CREATE TABLE k.emptied (LIKE k.target)",
                "CREATE TABLE k.upserted (LIKE k.target INCLUDING ALL)");
        task("emptied", "TRUNCATE k.emptied; INSERT INTO k.emptied TABLE k.target");
        task("upserted", "INSERT INTO k.upserted TABLE k.target ON CONFLICT DO NOTHING");

        JsonNode request =
                herd.run("compliance", "erase", "2", "--request", "--json", "--herd", herd.name())
                        .json();
        String erasure = request.path("request").asText();
        assertThat(erasure).as("%s", request).isNotEmpty();
        runi.run("compliance", "approve", erasure);

        assertThat(herd.run("datasets", "status").out())
                .containsPattern("k.target .* current")
                .containsPattern("csv://log .* current")
                .containsPattern("mart.csv .* outdated .* before erasure " + erasure)
                .containsPattern("csv://totals .* incomplete .* retains its earlier rows");
        assertThat(herd.run("refresh", "--accept", "Totals").exits(1).out())
                .contains("may retain its earlier rows", "--accept 'upserted'");
        assertThat(database.query("SELECT id FROM k.emptied")).containsExactly("1");
        herd.json("refresh", "--accept", "upserted");
        assertThat(folder.resolve("mart.csv")).content().isEqualToIgnoringNewLines("total5");
        assertThat(herd.states().values()).containsOnly("current");

        runi.run("compliance", "lift", erasure).exits(0);
        runi.run("compliance", "lift", erasure, "--approve").exits(0);
        assertThat(herd.states()).containsEntry("k.target", "outdated");
        herd.json("refresh", "mart.csv", "--repeat", "Load");
        assertThat(folder.resolve("mart.csv")).content().isEqualToIgnoringNewLines("total12");
    }
}
