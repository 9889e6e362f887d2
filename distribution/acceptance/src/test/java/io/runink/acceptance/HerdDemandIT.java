package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests attempts to avoid the masking that a herd requires. */
final class HerdDemandIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            class Ward {
                @Contract(id = "patient", version = "1.0.0")
                record Patient(@Required int bed, @Pii String name) {}

                @Contract(id = "card", version = "1.0.0")
                record Card(@Required int bed, String text) {}

                @Step("WriteCard")
                static Card card(Patient patient) {
                    return new Card(patient.bed(), "for " + patient.name());
                }
            }
            """;

    private static final String SCENARIOS =
            """
            @contract("Ward.java")
            @herd("ward")
            Feature: ward

            Scenario: copy
              @source("csv://patients.csv", contract="Patient")
              @sink("csv://out.csv")

            Scenario: cards
              @source("csv://patients.csv", contract="Patient")
              @step("WriteCard")
              @sink("csv://out.csv")
            """;

    private static final String HERD =
            """
            id = "ward"
            [policy]
            isolation = "none"
            personal-data = "masked"
            """;

    @TempDir Path temporary;

    private Runi runi;

    @BeforeEach
    void register() throws IOException {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("Ward.java", CONTRACT);
        runi.write("ward.dsl", SCENARIOS);
        runi.write("patients.csv", "bed,name\n1,Alice\n");
        runi.write("herd/ward.herd", HERD);
        runi.run("herd", "apply", "herd/ward.herd").exits(0);
        runi.write("herd/ward.herd", HERD.replace("masked", "clear"));
    }

    @Test
    void editingTheFileOfAHerdLiftsNothing() {
        assertThat(run("--scenario", "ward.dsl", "--name", "copy").exits(3).codes())
                .containsExactly("RNK-COMPILE-056");
        assertThat(run("--scenario", "ward.dsl", "--name", "cards").exits(3).codes())
                .containsExactly("RNK-COMPILE-057");

        runi.run("herd", "apply", "herd/ward.herd").exits(0);
        run("--scenario", "ward.dsl", "--name", "copy").exits(0);
        assertThat(runi.folder().resolve("out.csv")).content().contains("Alice");
    }

    /** The compiler can only warn if it does not know the herd. */
    @Test
    void whatWasCompiledElsewhereIsNeitherRunNorDeployed() {
        try (LeasedServer server = LeasedServer.acquire()) {
            Runi elsewhere = server.in(runi.folder());
            for (String scenario : new String[] {"copy", "cards"}) {
                elsewhere
                        .run(
                                "compile",
                                "--scenario",
                                "ward.dsl",
                                "--name",
                                scenario,
                                "--out",
                                "ward.jar")
                        .exits(0);

                assertThat(run("--dag", "ward.jar").exits(4).codes())
                        .containsExactly("RNK-PLAN-009");
                assertThat(
                                runi.run(
                                                "deploy",
                                                "--dag",
                                                "ward.jar",
                                                "--name",
                                                "ward",
                                                "--every",
                                                "hour",
                                                "--json")
                                        .exits(4)
                                        .codes())
                        .containsExactly("RNK-PLAN-009");
            }
        }
        assertThat(runi.folder().resolve("out.csv")).doesNotExist();
    }

    private Runi.Result run(String... pipeline) {
        return runi.run(Trade.concat(pipeline, "run", "--json"));
    }
}
