package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that pseudonyms work and that their secret key never leaks. */
final class SecretsTest {

    /** Long and unusual enough not to occur by chance. */
    private static final String CANARY = "canary-7c1f5e-do-not-write-me-down";

    private static final String CONTRACTS =
            """
            import io.runink.api.*;

            class People {
                @Contract(id = "patient", version = "1.0.0", owner = "clinic")
                @Masks("HidePatient")
                record Patient(
                        @Pii @Mask(value = Masking.PSEUDONYM, key = "people") String email,
                        @Required @AtLeast("0") Integer age) {}

                @Contract(id = "letter", version = "1.0.0", owner = "post")
                record Letter(@Required String id, @Pii String recipient) {}
            }
            """;

    private static final String SCENARIO =
            """
            Feature: People
            @contract("contracts/People.java")
            Scenario: Hide who they are
              @source("csv://patients.csv", contract="Patient", name="patients")
              @step("HidePatient", from="patients")
              @sink("json://out/patients.json")
              @source("csv://letters.csv", contract="Letter", name="letters")
              @step("mask", "recipient", name="hidden", key="people", from="letters")
              @sink("json://out/letters.json")
              @dlq("json://out/rejected.json")
            """;

    @TempDir Path temporary;

    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("contracts/People.java", CONTRACTS);
        runi.write("features/people.dsl", SCENARIO);
        runi.write("patients.csv", "email,age\nada@example.org,36\nalan@example.org,-1\n,41\n");
        runi.write("letters.csv", "id,recipient\n1,grace@example.org\n2,ada@example.org\n");
        runi.run("compile", "--scenario", "features/people.dsl", "--out", "people.jar").exits(0);
    }

    @AfterEach
    void forget() throws IOException {
        Files.deleteIfExists(key());
    }

    /** Returns the expected path of the herd's key. */
    private Path key() {
        return runi.home().resolveSibling("secrets/default/people");
    }

    private Runi.Result run() {
        return runi.run(
                "run", "--dag", "people.jar", "--isolation", FiveCommandsTest.level(), "--json");
    }

    private List<JsonNode> rows(String file) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        for (String line : Files.readAllLines(runi.folder().resolve(file))) {
            rows.add(new ObjectMapper().readTree(line));
        }
        return rows;
    }

    @Test
    void aPersonHasOnePseudonymInTwoFilesAndTheKeyIsWrittenNowhere() throws IOException {
        Path key = runi.write(key().toString(), CANARY);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));

        Runi.Result result = run().exits(0);

        List<JsonNode> patients = rows("out/patients.json");
        List<JsonNode> letters = rows("out/letters.json");
        assertThat(patients).hasSize(2);
        assertThat(patients.get(0).path("email").asText())
                .matches("[0-9a-f]{64}")
                .isEqualTo(letters.get(1).path("recipient").asText())
                .isNotEqualTo(letters.get(0).path("recipient").asText());
        assertThat(patients.get(1).has("email")).isFalse();
        // The component that rejects a row has no key.
        assertThat(Files.readString(runi.folder().resolve("out/rejected.json")))
                .contains("***")
                .doesNotContain("alan");
        assertThat(result.out() + result.err()).doesNotContain(CANARY);
        assertThat(holding(CANARY)).containsExactly(key);
    }

    /** Returns the workspace and home files, including logs, that contain a string. */
    private List<Path> holding(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path folder : List.of(temporary, runi.home().resolveSibling(""))) {
            found.addAll(LiveDirectory.containing(folder, text));
        }
        return found;
    }

    @Test
    void aSecretThatTheHerdDoesNotHaveRefusesTheRun() {
        Runi.Result result = run().exits(4);
        assertThat(result.codes()).containsExactly("RNK-AGENT-016");
        assertThat(runi.folder().resolve("out")).doesNotExist();
    }

    @Test
    void stepsWithASecretHaveWallsOfTheirOwn() {
        JsonNode plan = runi.run("explain", "--dag", "people.jar", "--json").exits(0).json();
        assertThat(new TreeSet<>(plan.findValuesAsText("reason")))
                .contains("only this slice receives the secret people");
    }
}
