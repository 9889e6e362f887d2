package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the help files that {@code bin/runi} prints match the commands' own help. */
final class HelpPagesTest {

    @TempDir Path root;

    @Test
    void listsEveryCommandInExactlyOneGroup() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("reference", "--pages", "help");
        String words = Files.readAllLines(bench.directory.resolve("help/words")).getFirst();
        List<String> commands =
                Stream.of((words.strip() + " shell help").split(" "))
                        .filter(it -> !it.startsWith("-"))
                        .toList();
        assertThat(bench.run("help").out().lines())
                .filteredOn(it -> it.matches("  [a-z-]+  +[A-Z].*"))
                .map(it -> it.strip().split(" ", 2)[0])
                .containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void everyCommandHasAPageThatSaysWhatItSays() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run("reference", "--pages", "help").status()).isZero();
        List<Path> pages;
        try (Stream<Path> files = Files.list(bench.directory.resolve("help"))) {
            // The directory also contains the words for shell completion.
            pages = files.filter(it -> it.toString().endsWith(".txt")).toList();
        }
        assertThat(pages).extracting(it -> it.getFileName().toString()).contains("runi.txt");
        for (Path page : pages) {
            String name = page.getFileName().toString().replace(".txt", "");
            // Two command names contain a hyphen; elsewhere a hyphen precedes a verb.
            boolean whole = Set.of("why-not", "language-server").contains(name);
            String command = whole ? name : name.replace('-', ' ');
            String[] words = ("help " + command.replace("runi", "")).strip().split(" +");
            assertThat(bench.run(words).out().replace('_', '\u202f'))
                    .as(name)
                    .isEqualTo(Files.readString(page).replace('_', '\u202f'));
        }
    }
}
