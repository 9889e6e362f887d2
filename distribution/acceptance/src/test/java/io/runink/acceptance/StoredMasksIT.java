package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run believes a source's masks only as far as the record of its dataset allows. */
final class StoredMasksIT {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;

            @Contract(id = "visit", version = "1.0.0")
            record Visit(String page, @Pii String email) {}

            @Contract(id = "claim", version = "1.0.0")
            @Label(name = "stored-masks", value = "email: pseudonym, key people")
            record Claim(String page, @Pii String email) {}
            """;

    private static final String LOAD =
            """
            @contract("Visit.java")
            Scenario: Load
              @source("csv://visits.csv", contract="Visit")
            """;

    private static final String MASK = "@step(\"mask\", key=\"people\")\n";

    @TempDir Path root;

    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        herd = TestHerd.in(root).inThreads().requiringMasks().apply();
        herd.secret("people", "0123456789abcdef".repeat(2));
        runi = herd.runi();
        runi.write("Visit.java", CONTRACTS);
        runi.write("visits.csv", "page,email\nhome,a@example.com\n");
    }

    private void reader(String source) throws IOException {
        runi.write(
                "read.dsl",
                """
                @contract("Visit.java")
                Scenario: Read
                  @source(%s)
                  @sink("csv://out/copy.csv")
                """
                        .formatted(source));
    }

    private String refusal() {
        return herd.run("run", "--scenario", "read.dsl").exits(4).err();
    }

    @Test
    void aReaderIsRefusedUntilTheStoredRowsHaveItsMask() throws Exception {
        runi.write("load.dsl", LOAD + "@sink(\"csv://out/visits.csv\", reveal=\"email\")\n");
        herd.complete("load.dsl");
        runi.write("load.dsl", LOAD + MASK + "@sink(\"csv://out/visits.csv\")\n");

        reader("\"csv://out/visits.csv\", contract=\"Claim\"");
        assertThat(refusal()).contains("RNK-CONTROL-060");
        reader("ref=\"visits.csv\"");
        assertThat(refusal()).contains("RNK-CONTROL-060", "'Load'", "unmasked", "runi refresh");

        herd.complete("load.dsl");
        String warnings = herd.run("run", "--scenario", "read.dsl").exits(0).err();

        assertThat(warnings).doesNotContain("RNK-");
        assertThat(runi.folder().resolve("out/copy.csv"))
                .hasSameTextualContentAs(runi.folder().resolve("out/visits.csv"));
        assertThat(
                        herd.run(
                                        "run",
                                        "--scenario",
                                        "read.dsl",
                                        "--input",
                                        "source=csv://visits.csv")
                                .exits(4)
                                .err())
                .contains("RNK-CONTROL-061");
    }

    @Test
    void withoutARecordAReferenceIsRefusedAndADeclaredMaskIsReported() throws Exception {
        runi.write("load.dsl", LOAD + MASK + "@sink(\"csv://out/visits.csv\")\n");
        runi.write("out/visits.csv", Files.readString(runi.folder().resolve("visits.csv")));

        reader("ref=\"visits.csv\"");
        assertThat(refusal()).contains("RNK-CONTROL-061", "no run is known");

        reader("\"csv://out/visits.csv\", contract=\"Claim\"");
        assertThat(herd.run("run", "--scenario", "read.dsl").exits(0).err())
                .contains("RNK-CLI-091", "'email'");

        // Another contract now requires a mask for the file, which the claim does not override.
        runi.write(
                "Strict.java",
                CONTRACTS
                        .substring(0, CONTRACTS.indexOf("@Contract(id = \"claim\""))
                        .replace("visit", "strict")
                        .replace("@Pii", "@Pii @Mask(Masking.REDACT)"));
        runi.write(
                "load.dsl",
                LOAD.replace("Visit.java", "Strict.java").replace("//visits", "//out/visits")
                        + "@step(\"mask\")\n@sink(\"csv://out/other.csv\")\n");
        herd.complete("load.dsl");
        assertThat(herd.run("run", "--scenario", "read.dsl").err())
                .contains("RNK-CLI-037", "another contract protects");
    }
}
