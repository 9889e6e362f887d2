package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One pipeline copies the datasets 'a' and 'b', and each copy has a reader. */
final class OutputStatesIT extends ItemPipelines {
    private static final String ROWS = "id,amount,version\n1,5,1\n";

    private void copies(String a, String b, String stepOfB) throws IOException {
        runi.write(
                "load.dsl",
                """
                @contract("Item.java")
                Scenario: Load
                  @source("csv://in-a.csv", contract="Item", name="a")
                  @sink(%s, from="a", name="copy-a")
                  @source("csv://in-b.csv", contract="Item", name="b")
                  @step("filter", "%s", from="b", name="kept")
                  @sink(%s, from="kept", name="copy-b")
                  @dlq("json://rejected.json")
                """
                        .formatted(a, stepOfB, b));
    }

    private void read(String name, String source) throws IOException {
        runi.write(
                name + ".dsl",
                """
                @contract("Item.java")
                Scenario: %1$s
                  @source(%2$s, contract="Item")
                  @sink("csv://%1$s.csv")
                """
                        .formatted(name, source));
        herd.json("run", "--scenario", name + ".dsl");
    }

    /** Returns the datasets that are not current, each with its state. */
    private List<String> problems() {
        return herd.states().entrySet().stream()
                .filter(it -> !it.getValue().equals("current"))
                .map(it -> it.getKey() + " " + it.getValue())
                .toList();
    }

    @Test
    void onlyItsOwnRowsAffectAFileAndItsReaders() throws Exception {
        copies("\"csv://a.csv\"", "\"csv://b.csv\"", "id > 0");
        runi.write("in-a.csv", ROWS + "2,-7,1\n");
        runi.write("in-b.csv", ROWS);
        String run = load().path("run").asText();
        read("MartA", "\"csv://a.csv\"");
        read("MartB", "\"csv://b.csv\"");
        assertThat(problems()).containsExactly("MartA.csv incomplete", "a.csv incomplete");

        assertThat(replay(run, NEGATE)).contains("Not current: MartA. ");
        assertThat(herd.json("refresh").findValuesAsText("pipeline")).containsExactly("MartA");

        runi.run("quarantine", "withdraw", run).exits(0);
        assertThat(problems()).containsExactly("MartA.csv outdated", "a.csv outdated");
        assertThat(herd.json("refresh", "MartB.csv").path("steps")).isEmpty();

        runi.write("in-a.csv", ROWS);
        herd.json("refresh");
        runi.write("in-b.csv", ROWS + "3,4,1\n");
        assertThat(problems()).containsExactly("MartB.csv outdated", "b.csv outdated");
        herd.json("refresh");
        Files.delete(folder.resolve("a.csv"));
        assertThat(problems()).containsExactly("MartA.csv outdated", "a.csv outdated");

        runi.write("in-a.csv", "other\n1\n");
        herd.run("refresh").exits(5);
        assertThat(herd.run("today").out()).containsOnlyOnce("csv://a.csv, b.csv");
    }

    @Test
    void otherCodeOutdatesOnlyTheTableThatItWrites() throws Exception {
        runi.write("in-a.csv", ROWS);
        runi.write("in-b.csv", ROWS + "2,-7,1\n");
        copies(TABLE + ", mode=\"upsert\"", TARGET + "\"upsert\"", "id > 0");
        String run = load().path("run").asText();
        read("MartA", TABLE);
        read("MartB", "\"postgres://{db}/k.target\"");
        replay(run, NEGATE);
        assertThat(problems()).containsExactly("MartB.csv outdated");
        herd.json("refresh");

        copies(TABLE + ", mode=\"upsert\"", TARGET + "\"upsert\"", "id > -1");
        herd.json("deploy", "--scenario", "load.dsl", "--name", "load", "--on-hook", "load");
        assertThat(problems()).containsExactly("MartB.csv outdated", "k.target outdated");
        herd.json("refresh");
        assertThat(problems()).isEmpty();
    }
}
