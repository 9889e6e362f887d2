package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows repaired, late, deferred and repeated rows through pipelines that have bookmarks. */
final class IncrementalRefreshIT extends ItemPipelines {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefreshDeliversAPastPartitionToAnIncrementalReader(boolean partitioned) throws Exception {
        scenario("\"csv://{day}.csv\"", TABLE + ", mode=\"upsert\"");
        runi.write("q.sql", "SELECT *, to_timestamp(version) AS at FROM k.source");
        runi.write(
                "copy.dsl",
                """
                @contract("Item.java")
                Feature: copy
                Scenario: Copy
                  @source("postgres://{db}/", since="at", lag="1s", contract="Item", query="q.sql")
                  @sink(%s"upsert")
                """
                        .formatted(TARGET));
        for (int day : List.of(1, 3, 2)) {
            runi.write(
                    "2026-03-0" + day + ".csv", "id,amount,version\n%d,5,%d\n".formatted(day, day));
            load("--partition=2026-03-0" + day);
            if (partitioned) {
                herd.json("run", "--scenario", "copy.dsl", "--partition=2026-03-0" + day);
            } else {
                herd.json("run", "--scenario", "copy.dsl");
            }
            assertThat(
                            herd.json("datasets", "status")
                                    .findValuesAsText("state")
                                    .contains("outdated"))
                    .isEqualTo(day == 2);
        }
        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,5", "3,5");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refresh", "rebuild", "accept"})
    void aRepairedReferenceRowReachesRowsBehindTheBookmark(String remedy) throws Exception {
        String mode = remedy.equals("refresh") ? "upsert" : "append";
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 1);
        put(2, 1);
        put(3, 1);
        runi.write("in.csv", "id,amount,version\n1,5,1\n2,-7,1\n");
        String run = load().path("run").asText();
        runi.write(
                "price.dsl",
                """
                @contract("Item.java")
                Scenario: Price
                  @source(%s, since="version", contract="Item", name="s")
                  @source("csv://out.csv", contract="Item", name="p")
                  @step("sql", "SELECT p.* FROM s JOIN p USING (id)", from=["s", "p"])
                  @sink(%s"%s")
                """
                        .formatted(TABLE, TARGET, mode));
        runi.run("run", "--scenario", "price.dsl").exits(0);
        assertThat(written(TARGET)).containsExactly("1,5");

        replay(run, NEGATE);
        assertThat(herd.states())
                .containsEntry("k.target", mode.equals("upsert") ? "outdated" : "incomplete");
        // A regular run reads the repaired file, but not the row that needs it.
        runi.run("run", "--scenario", "price.dsl").exits(0);
        assertThat(written(TARGET)).containsExactly("1,5");
        if (mode.equals("upsert")) {
            assertThat(herd.states()).containsEntry("k.target", "outdated");

            assertThat(herd.run("refresh").exits(0).out()).contains("affect earlier rows");
        } else {
            assertThat(herd.run("today").out()).contains("incomplete", "a refresh cannot correct");
            assertThat(herd.run("refresh").exits(1).out()).contains("blocked", "--accept 'Price'");
        }
        if (remedy.equals("rebuild")) {
            database.execute("TRUNCATE k.target");
            herd.json("run", "--scenario", "price.dsl", "--again");
        } else if (remedy.equals("accept")) {
            correctAndAccept();
        }
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");
        assertThat(herd.states()).containsEntry("k.target", "current");
    }

    private void correctAndAccept() throws Exception {
        runi.write(
                "report.dsl",
                """
                @contract("Item.java")
                Scenario: Report
                  @source("postgres://{db}/k.target", contract="Item")
                  @sink("csv://report.csv")
                """);
        herd.json("run", "--scenario", "report.dsl");
        database.execute("INSERT INTO k.target VALUES (2, 7, 1)");
        assertThat(
                        herd.json("refresh", "--accept", "Price", "--dry-run")
                                .findValuesAsText("outcome"))
                .containsExactly("accepted", "planned");
        assertThat(herd.states()).containsEntry("report.csv", "incomplete");

        assertThat(herd.json("refresh", "--accept", "Price").findValuesAsText("outcome"))
                .containsExactly("accepted", "completed");

        assertThat(folder.resolve("report.csv")).content().contains("2,7");
        assertThat(herd.run("datasets", "status").out()).contains("a user accepted");
        assertThat(herd.run("refresh", "--accept", "Price", "--json").codes())
                .containsExactly("RNK-REFRESH-003");
    }

    @Test
    void anAppendingReaderGetsAReplayedRowOnceAndRewrittenRowsOnlyWithConsent() throws Exception {
        scenario(FILE, TABLE + ", mode=\"upsert\"");
        database.execute("ALTER TABLE k.target DROP CONSTRAINT target_pkey");
        runi.write(
                "log.dsl",
                """
                @contract("Item.java")
                Scenario: Log
                  @source(%s, since="id", contract="Item")
                  @sink(%s"append")
                """
                        .formatted(TABLE, TARGET));
        runi.write("in.csv", "id,amount,version\n1,-5,1\n2,7,1\n");
        String run = load("--partition=2026-03-01").path("run").asText();
        herd.json("run", "--scenario", "log.dsl");
        replay(run, NEGATE);
        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");

        runi.write("in.csv", "id,amount,version\n1,5,1\n2,8,1\n");
        assertThat(herd.run("refresh").exits(4).out()).contains("'Log' may append again");
        assertThat(herd.run("refresh", "--repeat", "Load").exits(4).out())
                .contains("unless you have emptied it")
                .doesNotContain("--accept");
        assertThat(written(TARGET)).hasSize(2);
        herd.json("run", "--scenario", "log.dsl");
        assertThat(herd.states()).containsEntry("k.target", "outdated");

        database.execute("TRUNCATE k.target");
        herd.json("refresh", "--repeat", "Log");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,8");
    }

    @Test
    void aRereadThatMayRestoreAnOldVersionNeedsConsent() throws Exception {
        scenario("\"csv://in/\", since=\"modified\"", TARGET + "\"upsert\"");
        runi.write("in/1.csv", "id,amount,version\n1,5,1\n2,-7,1\n");
        String first = load().path("run").asText();
        replay(first, NEGATE);
        runi.write("in/2.csv", "id,amount,version\n1,6,2\n");
        load();
        runi.run("quarantine", "withdraw", first).exits(0);

        assertThat(herd.run("refresh").exits(4).out()).contains("restore the oldest", "--accept");
        herd.json("refresh", "--accept", "Load");

        assertThat(written(TARGET)).contains("1,6");
        assertThat(herd.states().values()).containsExactly("current");
    }

    private void copy(String options) throws IOException {
        runi.write(
                "copy.dsl",
                """
                @contract("Item.java")
                Scenario: Copy
                  @source(%s, %s, contract="Item")
                  @sink(%s"upsert")
                """
                        .formatted(TABLE, options, TARGET));
        herd.json("run", "--scenario", "copy.dsl");
    }

    @Test
    void aRepairBehindAnOpenTransactionLeavesItsReaderOutdated() throws Exception {
        scenario(FILE, TABLE + ", mode=\"upsert\"");
        runi.write("in.csv", "id,amount,version\n1,5,1\n2,-7,1\n");
        String run = load().path("run").asText();
        copy("since=\"id\"");

        try (Connection other = database.connect();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT txid_current()");
            // The transaction has held nothing back yet.
            assertThat(herd.run("run", "--scenario", "copy.dsl").exits(0).err())
                    .doesNotContain("RNK-POSTGRES-032");
            replay(run, NEGATE);
            assertThat(herd.run("refresh").exits(1).out()).contains("blocked", "to a later one");
            assertThat(herd.states()).containsEntry("k.target", "outdated");
            other.rollback();
        }

        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @Test
    void rowsWithinTheLagLeaveTheirReaderOutdated() throws Exception {
        database.execute("ALTER TABLE k.source ADD at timestamptz NOT NULL DEFAULT now()");
        scenario(FILE, TABLE + ", mode=\"upsert\"");
        runi.write("in.csv", "id,amount,version\n1,5,1\n");
        load();

        copy("since=\"at\", lag=\"1h\"");
        assertThat(herd.run("run", "--scenario", "copy.dsl").exits(0).err())
                .contains("RNK-POSTGRES-032");
        assertThat(herd.states()).containsEntry("k.target", "outdated");

        copy("since=\"at\", lag=\"0s\"");
        assertThat(written(TARGET)).containsExactly("1,5");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @Test
    void anEditedFileThatWasAppendedAgainMustBeAccepted() throws Exception {
        database.execute("ALTER TABLE k.target DROP CONSTRAINT target_pkey");
        scenario("\"csv://in/\", since=\"modified\"", TARGET + "\"append\"");
        runi.write("in/1.csv", "id,amount,version\n1,5,1\n");
        load();
        runi.write("in/1.csv", "id,amount,version\n1,5,1\n2,7,1\n");

        assertThat(herd.run("refresh", "--repeat", "Load").exits(1).out())
                .contains("it has run, but a changed file", "--accept 'Load'");
        load();

        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "1,5", "2,7");
        assertThat(herd.states().values()).containsExactly("incomplete");
        herd.json("refresh", "--accept", "Load");
        assertThat(herd.states().values()).containsExactly("current");
    }

    @Test
    void aDirectoryThatIsSwappedForOlderFilesOfTheSameSizeIsAChange() throws Exception {
        scenario("\"csv://in/1.csv\"", "\"csv://out.csv\"");
        runi.write("older/1.csv", "id,amount,version\n1,4,1\n");
        runi.write("in/1.csv", "id,amount,version\n1,5,1\n");
        load();
        runi.write("in/unrelated.txt", "");
        assertThat(herd.states().values()).containsExactly("current");

        Files.move(folder.resolve("in"), folder.resolve("newer"));
        Files.move(folder.resolve("older"), folder.resolve("in"));

        herd.json("refresh");
        assertThat(written("")).containsExactly("1,4");
    }

    @Test
    void aDirectoryThatIsMovedIntoAnInboxIsAChange() throws Exception {
        scenario("\"csv://in/**/*.csv\", since=\"modified\"", TARGET + "\"upsert\"");
        runi.write("prepared/day/2.csv", "id,amount,version\n2,7,1\n");
        runi.write("in/a/1.csv", "id,amount,version\n1,5,1\n");
        load();

        Files.move(folder.resolve("prepared"), folder.resolve("in/b"));

        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");
    }
}
