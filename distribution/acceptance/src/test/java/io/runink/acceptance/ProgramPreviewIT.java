package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inspects generators and taps in their sandboxes. See also {@link GeneratedCopiesIT}. */
final class ProgramPreviewIT {

    private static final String ITEMS = "python://sources/items.py:rows";

    private static TestHerd herd;
    private static Runi runi;

    /** The tests share one herd and its slices. Only those about the sandbox use processes. */
    @BeforeAll
    static void createHerd(@TempDir Path temporary) throws IOException {
        herd = TestHerd.in(temporary);
        runi = herd.runi();
        runi.write(
                "sources/items.py",
                """
                from limits import END

                def rows(state):
                    for it in range(state.get("next", 0), END):
                        yield {"id": it, "word": f"word-{it}"}
                    state["next"] = END
                """);
    }

    /** Removes the generated files, because every preview would compile them. */
    @BeforeEach
    void reset() throws IOException {
        herd.grant("commands", "python3", "sh");
        end(2);
        for (String name : List.of("features", "contracts", "runtimes")) {
            Path directory = Files.createDirectories(runi.folder().resolve(name));
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void end(int rows) throws IOException {
        runi.write("sources/limits.py", "END = " + rows + "\n");
    }

    private String count(String uri) {
        return herd.run("query", "SELECT count(*) AS n FROM input", uri, "--json")
                .exits(0)
                .json()
                .at("/rows/0/n")
                .asText();
    }

    @Test
    void previewsIgnoreTheBookmarkAndAGeneratedScenarioKeepsEarlierRows() throws IOException {
        herd.inThreads().apply();
        assertThat(count(ITEMS)).isEqualTo("2");
        assertThat(herd.run("new", ITEMS, "--option", "most=1h").exits(0).out())
                .contains("--option full=true");
        assertThat(herd.complete("features/items.dsl").at("/rows/read").asLong()).isEqualTo(2);

        end(5);
        assertThat(count(ITEMS)).isEqualTo("5");
        assertThat(herd.complete("features/items.dsl").at("/rows/read").asLong()).isEqualTo(3);
        assertThat(count("json://out/items/")).isEqualTo("5");
    }

    @Test
    void aFullLoadReplacesItsCopy() throws IOException {
        herd.inThreads().apply();
        JsonNode generated =
                herd.run("new", ITEMS, "--option", "full=true", "--to", "out/all.csv", "--json")
                        .exits(0)
                        .json();
        herd.complete(generated.path("scenario").asText());
        herd.complete(generated.path("scenario").asText());

        assertThat(generated.path("doubts").toString()).doesNotContain("full=true");
        assertThat(runi.folder().resolve("out/all.csv")).content().hasLineCount(3);
    }

    @Test
    void aProgramIsStoppedAfterTheRequestedRows() throws IOException {
        herd.inProcesses().apply();
        runi.write(
                "endless.py",
                """
                import itertools, time

                def fast():
                    return ({"id": it} for it in itertools.count())

                def slow():
                    yield from ({"id": it} for it in range(3))
                    time.sleep(3600)
                """);
        for (String function : new String[] {"fast", "slow"}) {
            String uri = "python://endless.py:" + function;
            assertThat(herd.run("head", uri, "-n", "3", "--json").exits(0).json().path("rows"))
                    .extracting(it -> it.path("id").asText())
                    .containsExactly("0", "1", "2");
        }
    }

    @Test
    void aTapReceivesItsConfigurationAndSecret() throws IOException {
        herd.inProcesses().apply();
        herd.secret("shop", "token-of-the-shop");
        runi.write("taps/shop.json", "{\"token\": \"{secret:shop}\"}");
        runi.write(
                "taps/shop.sh",
                """
                echo '{"type":"RECORD","stream":"sizes","record":{"size":'$(wc -c <"$2")'}}'
                """);
        String[] tap =
                ("singer://shop/sizes --secret shop --option run=sh --option run=taps/shop.sh"
                                + " --option config=taps/shop.json --option select=none")
                        .split(" ", -1);

        assertThat(herd.run(Trade.concat(tap, "head")).exits(0).out()).contains("30");
        herd.run(Trade.concat(tap, "new")).exits(0);
        assertThat(herd.complete("features/sizes.dsl").at("/rows/written").asLong()).isEqualTo(1);
    }

    @Test
    void aPreviewNeedsTheGrantsAndLocksOfAScenario() throws IOException {
        herd.inProcesses().apply();
        assertThat(herd.run("head", ITEMS, "--option", "hosts=127.0.0.1:1").exits(4).err())
                .contains("127.0.0.1:1");
        runi.write("runtimes/taps.txt", "relay\n");
        assertThat(herd.run("head", ITEMS, "--option", "runtime=taps").exits(3).err())
                .contains("runi runtime lock taps");
        assertThat(herd.run("head", "command://sh", "--option", "run=sh").exits(2).err())
                .contains("run it as a task");
        assertThat(herd.run("new", ITEMS, "--to", ITEMS).exits(2).err()).contains("is a program");

        herd.grant("commands", "sh").apply();
        assertThat(herd.run("head", ITEMS).exits(4).err()).contains("commands = [\"python3\"]");
    }

    @Test
    void aProgramReceivesItsFilesAndItsFailureNamesItsLog() throws IOException {
        herd.inProcesses().apply();
        runi.write("note.txt", "noted");
        runi.write("note.py", "def rows():\n    yield {'note': open('note.txt').read()}\n");
        String uri = "python://note.py:rows";
        assertThat(herd.run("head", uri, "--option", "files=note.txt").exits(0).out())
                .contains("noted");

        Files.delete(runi.folder().resolve("note.txt"));
        Matcher remedy =
                Pattern.compile("'runi (runs logs .+?)'").matcher(herd.run("head", uri).err());
        assertThat(remedy.find()).isTrue();
        assertThat(runi.run(remedy.group(1).split(" ", -1)).exits(0).out())
                .contains("FileNotFoundError");
    }

    @Test
    void theColumnsThatAScenarioMarksAsPersonalAreHidden() throws IOException {
        herd.inThreads().apply();
        runi.write("people.py", "def rows():\n    yield {'id': 1, 'email': 'ada@example.com'}\n");
        String uri = "python://people.py:rows";
        herd.run("new", uri).exits(0);

        assertThat(herd.run("head", uri).exits(0).out()).contains("***").doesNotContain("ada@");
        assertThat(herd.run("query", "FROM people", uri).exits(0).out()).doesNotContain("ada@");
    }
}
