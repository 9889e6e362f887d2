package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adopts changes of files, and reads masked outputs. */
final class AdoptionIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            @Contract(id = "visit", version = "1.0.0")
            record Visit(
                    @Required String page,
                    int hits, // per day
                    @Pii @Mask(value = Masking.PSEUDONYM, key = "people")
                    @Required @Length(max = 60) @Pattern(".+@.+") String email) {}
            """;

    private static final String LOAD =
            """
            @contract("contracts/Visit.java")
            Scenario: Load
              @source("csv://visits.csv", contract="Visit")
              @step("mask")
              @sink("csv://out/visits.csv")
              @dlq("json://out/rejected.json")
            """;

    private static final String READ =
            """
            @contract("contracts/%s")
            Scenario: Read
              @source("csv://out/visits.csv", contract="%s")
              @step("select", columns=["page"])
              @sink("csv://out/pages.csv")
              @dlq("json://out/unread.json")
            """;

    @TempDir Path root;

    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        // DatabaseReplicationIT covers an adoption in processes.
        herd = TestHerd.in(root).inThreads().apply();
        herd.secret("people", "0123456789abcdef".repeat(2));
        runi = herd.runi();
        runi.write("contracts/Visit.java", CONTRACT);
        runi.write("load.dsl", LOAD);
    }

    private String contract() throws IOException {
        return Files.readString(runi.folder().resolve("contracts/Visit.java"));
    }

    @Test
    void aFailedRunIsAdoptedWithoutRelaxingRulesForBadRows() throws Exception {
        runi.write("visits.csv", "hits,email,phone\n5000000000,a@example.com,+49 30 123456\n1,,\n");
        JsonNode failed =
                runi.run("run", "--scenario", "load.dsl", "--herd", herd.name(), "--json").json();
        assertThat(failed.path("status").asText()).isEqualTo("failed");
        String run = failed.path("run").asText();

        runi.run("contract", "drift", "--run", run).exits(1);
        assertThat(contract()).isEqualTo(CONTRACT);
        runi.run("contract", "drift", "--run", run, "--adopt").exits(0);

        String phone = "@Pii @Mask(value = Masking.REDACT) String phone";
        assertThat(contract())
                .isEqualTo(
                        CONTRACT.replace("1.0.0", "2.0.0")
                                .replace("@Required String page", "String page")
                                .replace("int hits", "long hits")
                                .replace("email)", "email,\n        " + phone + ")"));
        assertThat(herd.complete("load.dsl").at("/rows/written").asLong()).isOne();
    }

    @Test
    void aNamedContractIsEditedOnlyOnRequestAndOnlyIfTheResultCompiles() throws Exception {
        runi.write("visits.csv", "page,hits,email,note\nhome,1,a@example.com,x\n");
        String adopt =
                "contract drift contracts/Visit.java visits.csv --adopt --herd " + herd.name();
        String[] inPlace = (adopt + " --in-place").split(" ", -1);
        String constructing = CONTRACT + "class Sample { Visit one = new Visit(null, 1, null); }\n";
        runi.write("contracts/Visit.java", constructing);

        assertThat(runi.run(adopt.split(" ", -1)).exits(1).out()).contains("Visit-1.1.0.java");
        assertThat(runi.run(inPlace).err()).contains("RNK-CLI-090", "note");
        assertThat(contract()).isEqualTo(constructing);

        runi.write("contracts/Visit.java", CONTRACT);
        runi.run(inPlace).exits(0);
        assertThat(contract()).contains("1.1.0", "// per day", "String note)");
    }

    @Test
    void maskedRowsAreReadWithTheDerivedContract() throws Exception {
        runi.write("visits.csv", "page,hits,email\nhome,1,a@example.com\n");
        runi.write("read.dsl", READ.formatted("Visit.java", "Visit"));
        assertThat(datasetCheck().toString())
                .contains("failed", "RNK-CHECK-007", "email.length", "email.pattern", "ref=");

        runi.run(
                        "contract",
                        "export",
                        "contracts/Visit.java",
                        "--masked",
                        "--format=odcs",
                        "--out=contracts/masked.yaml")
                .exits(0);
        runi.write(
                "read.dsl",
                READ.formatted("masked.yaml", "VisitMasked")
                        .replace("\"page\"", "\"page\", \"email\""));

        assertThat(datasetCheck().path("status").asText()).isEqualTo("passed");
        herd.complete("load.dsl");
        Runi.Result read = herd.run("run", "--scenario", "read.dsl", "--json").exits(0);
        assertThat(read.json().at("/rows/written").asLong()).isOne();
        assertThat(read.out() + read.err()).doesNotContain("RNK-");
    }

    private JsonNode datasetCheck() {
        JsonNode report = runi.run("check", "--json").json();
        return report.path("checks")
                .valueStream()
                .filter(it -> it.path("kind").asText().equals("dataset"))
                .findFirst()
                .orElse(report);
    }
}
