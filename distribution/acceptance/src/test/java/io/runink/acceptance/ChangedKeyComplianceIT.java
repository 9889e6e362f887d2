package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure is not certified while an output has a value that no source has in that form. */
final class ChangedKeyComplianceIT {

    private static final String ZOE = "zoe@example.org";

    @TempDir Path root;
    private Runi runi = new Runi(Path.of("unset"));

    private String run(String herd, String email, String steps, String reveal) throws IOException {
        runi = SharedServer.in(root.toRealPath());
        runi.write("a.herd", "id = \"" + herd + "\"\n[policy]\nisolation = \"none\"\n");
        runi.run("herd", "apply", "a.herd").exits(0);
        runi.write("in.csv", "id,email\n1,ann@example.org\n2," + email + "\n");
        runi.write(
                "Reader.java",
                """
                import io.runink.api.*;
                @Contract(id = "changed-key", version = "1.0.0")
                @Label(name = "subject-key", value = "email")
                record Reader(@PrimaryKey long id, @Pii @Pattern(".*@.*") String email) {}
                """);
        runi.write(
                "a.dsl",
                """
                @herd("%s")
                @contract("Reader.java")
                Scenario: Readers
                  @source("csv://in.csv", contract="Reader")
                  %s
                  @sink("csv://out/", mode="append"%s)
                  @dlq("json://rejected/", mode="append")
                """
                        .formatted(
                                herd, steps, reveal.isEmpty() ? "" : ", reveal=[" + reveal + "]"));
        return runi.run("run", "--scenario", "a.dsl", "--json")
                .exits(0)
                .json()
                .path("run")
                .asText();
    }

    private JsonNode notCertified(String herd) {
        return runi.run("compliance", "erase", ZOE, "--certify", "--herd", herd, "--json")
                .exits(1)
                .json();
    }

    @Test
    void aKeyThatAReplayCorrectedIsFoundInTheOutput() throws IOException {
        String run = run("key-replayed", "zoe#example.org", "", "\"email\"");
        runi.run("quarantine", "replay", run, "--set", "email = email.replace('#', '@')").exits(0);

        assertThat(notCertified("key-replayed").at("/rows/erasable").asInt()).isOne();
    }

    @Test
    void aMaskedKeyThatAReplayComputedIsAGap() throws IOException {
        String run = run("key-computed", "zoe#example.org", "@step(\"mask\", \"email\")", "");
        runi.run("quarantine", "replay", run, "--set", "email = email.replace('#', '@')").exits(0);

        assertThat(notCertified("key-computed").path("unsearched").toString())
                .contains("a replay has computed keys");
    }

    @Test
    void aMaskedKeyThatWasCorrectedIsErasedWithItsCorrection() throws IOException {
        String run = run("key-corrected", "zoe#example.org", "@step(\"mask\", \"email\")", "");
        runi.write(
                "fixes.json",
                runi.run("quarantine", run)
                        .out()
                        .replace("\"email\":\"***\"", "\"email\":\"" + ZOE + "\""));
        runi.run("quarantine", "replay", run, "--file", "fixes.json").exits(0);

        JsonNode plan =
                runi.run(
                                "compliance",
                                "erase",
                                ZOE,
                                "--request",
                                "--herd",
                                "key-corrected",
                                "--json")
                        .json();
        JsonNode certificate =
                runi.run("compliance", "approve", plan.path("request").asText(), "--json").json();

        assertThat(certificate.path("deleted").findValuesAsText("what"))
                .contains("output", "rejected", "corrections");
    }

    @Test
    void aKeyThatAStepRewroteIsFoundInTheOutput() throws IOException {
        String step = "@step(\"derive\", email=\"email.replace('mailto:', '')\")";
        run("key-rewritten", "mailto:" + ZOE, step, "\"email\"");

        assertThat(notCertified("key-rewritten").at("/rows/erasable").asInt()).isOne();
    }

    @Test
    void aValueInADerivedColumnMakesTheSearchIncomplete() throws IOException {
        String step = "@step(\"derive\", address=\"email.replace('mailto:', '')\")";
        run("key-derived", "mailto:" + ZOE, step, "\"email\", \"address\"");

        assertThat(notCertified("key-derived").path("unsearched").toString())
                .contains("--column address");
    }
}
