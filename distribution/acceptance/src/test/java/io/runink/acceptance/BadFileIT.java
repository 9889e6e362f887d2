package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/guides/fixing-rejected-data.md} as an on-call engineer would. */
final class BadFileIT {

    @TempDir Path temporary;

    @AfterEach
    void stopTheWarmKernel() {
        new Runi(temporary.resolve("work")).run("server", "stop");
    }

    @Test
    void everyRowOfABadFileIsInTheLedgerOnceInTheEnd() throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("work"));
        Files.writeString(
                folder.resolve("verify.py"), ManualPage.block("governance/receipts.md", "python"));

        new ManualPage(
                        "guides/fixing-rejected-data.md",
                        folder,
                        new FreshInstallation(temporary).environment())
                .follow();

        assertThat(rows(folder.resolve("out/ledger")))
                .containsExactlyInAnyOrder(
                        "p1,9.50,EUR",
                        "p2,12.00,USD",
                        "p3,20.00,EUR",
                        "p4,15.00,CHF",
                        "p5,8.00,CHF");
    }

    private static List<String> rows(Path ledger) throws IOException {
        try (Stream<Path> files = Files.list(ledger)) {
            return files.filter(it -> it.toString().endsWith(".csv"))
                    .flatMap(BadFileIT::lines)
                    .toList();
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream().skip(1);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
