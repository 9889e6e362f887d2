package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Local files with {@code since="modified"} are loaded once for each consumer. */
final class InboxIT {

    private static final String ENGINE = "inbox";

    @TempDir static Path temporary;

    private static Runi runi;
    private static TestHerd herd;

    @BeforeAll
    static void prepare() throws IOException {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        herd = TestHerd.in(runi.folder()).grant("engines", ENGINE).apply();
        runi.write(
                "Item.java",
                """
                import io.runink.api.*;

                @Contract(id = "item", version = "1.0.0")
                record Item(@Required long id) {}
                """);
    }

    /** Other classes share the server. Each of these exists only if its test has run. */
    @AfterAll
    static void remove() {
        runi.run("engine", "remove", ENGINE);
        herd.run("deployments", "remove", "own");
        herd.run("deployments", "remove", "all");
    }

    private static void scenario(String name, String source) throws IOException {
        runi.write(
                name + ".dsl",
                """
                @contract("Item.java")
                @herd("%3$s")
                Feature: inbox
                Scenario: %1$s
                  @source(%2$s, contract="Item", name="in")
                  @sink("csv://%1$s/out/", mode="append", name="out")
                  @dlq("json://%1$s/rejected/", mode="append")
                """
                        .formatted(name, source, herd.name()));
    }

    private static Runi.Result run(String name, String... more) {
        return runi.run(Trade.concat(more, "run", "--scenario", name + ".dsl"));
    }

    private static List<String> ids(String folder) throws IOException {
        List<String> ids = new ArrayList<>();
        try (Stream<Path> files = Files.list(runi.folder().resolve(folder))) {
            for (Path file : files.toList()) {
                Files.readAllLines(file).stream().skip(1).forEach(ids::add);
            }
        }
        return ids;
    }

    @Test
    void eachFileIsLoadedOnceAndItsRejectedRowsCanBeReplayed() throws IOException {
        scenario("once", "\"csv://once/in/*.csv\", since=\"modified\"");
        assertThat(run("once").exits(3).err()).contains("once/in");
        Files.createDirectories(runi.folder().resolve("once/in"));
        assertThat(run("once").exits(0).out()).contains("nothing is new");
        runi.write("once/in/b.csv", "id\n1\n2\n");
        run("once").exits(0);

        Path old = runi.write("once/in/a.csv", "id\n3\nfour\n");
        Files.setLastModifiedTime(old, FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));
        String rejecting = run("once", "--json").exits(0).json().path("run").asText();
        runi.run("quarantine", "replay", rejecting, "--set", "id='4'").exits(0);

        assertThat(ids("once/out")).containsExactlyInAnyOrder("1", "2", "3", "4");

        runi.write("once/in/b.csv", "id\n5\n");
        assertThat(run("once").exits(0).err()).contains("RNK-STORAGE-007", "'b.csv'");
    }

    @Test
    void anEngineReadsOnlyTheNewFiles() throws IOException {
        String staging = temporary.resolve("staging").toString();
        runi.run("engine", "add", ENGINE, "local:2", "--staging", staging).exits(0);
        scenario("engine", "\"json://engine/in/\", since=\"modified\"");
        runi.write("engine/in/a.json", "{\"id\": 1}\n");
        run("engine").exits(0);
        runi.write("engine/in/b.json", "{\"id\": 2}\n");
        runi.write("engine/in/c.json", "{\"id\": 3}\n");
        run("engine", "--on", ENGINE).exits(0);

        assertThat(run("engine", "--on", ENGINE).exits(0).out()).contains("nothing is new");
        assertThat(ids("engine/out")).containsExactlyInAnyOrder("1", "2", "3");
    }

    @Test
    void aDeploymentWithItsOwnInputAndOutputHasItsOwnBookmark() throws IOException {
        scenario("own", "\"csv://own/in/\", since=\"modified\"");
        runi.write("own/in/a.csv", "id\n1\n");
        runi.write("own/other/a.csv", "id\n7\n");
        run("own").exits(0);
        String[] moved = {"--input", "in=csv://own/other/", "--output", "out=csv://own/copy/"};
        runi.run("compile", "--scenario", "own.dsl", "--out", "own.jar").exits(0);
        runi.run(
                        Trade.concat(
                                moved,
                                "deploy",
                                "--dag",
                                "own.jar",
                                "--name",
                                "own",
                                "--on-hook",
                                "go"))
                .exits(0);
        run("own", Trade.concat(moved, "--again")).exits(0);
        runi.write("own/other/b.csv", "id\n8\n");
        run("own", moved).exits(0);
        assertThat(ids("own/copy")).containsExactlyInAnyOrder("7", "8");

        scenario("own", "\"csv://own/in/*.csv\", since=\"modified\"");
        assertThat(run("own").exits(3).err()).contains("RNK-AGENT-080");
        run("own", "--keep-bookmarks").exits(0);
        assertThat(ids("own/out")).containsExactly("1");
    }

    @Test
    void aFileTriggerThatWouldAppendAllFilesAgainIsWarnedOf() throws IOException {
        scenario("all", "\"csv://all/in/*.csv\"");
        runi.run("compile", "--scenario", "all.dsl", "--out", "all.jar").exits(0);
        Runi.Result deployed =
                runi.run(
                        "deploy",
                        "--dag",
                        "all.jar",
                        "--name",
                        "all",
                        "--on-file",
                        "csv://all/in/");
        assertThat(deployed.exits(0).err()).contains("RNK-CLI-065");
    }
}
