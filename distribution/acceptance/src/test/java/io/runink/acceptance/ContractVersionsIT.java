package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests contract changes: affected consumers, approvals, and data in the meantime. */
final class ContractVersionsIT {

    private static final String PAYMENT =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            @Contract(id = "payment", version = "1.0.0")
            record Payment(
                    @Required @Unique String paymentId,
                    @Required @OneOf({"EUR", "USD", "CHF"}) String currency,
                    @GreaterThan("0") @Decimal(precision = 18, scale = 2) BigDecimal amount,
                    @Pii @Mask(Masking.REDACT) String iban) {}
            """;

    private static final String SCENARIO =
            """
            @herd("shop")
            @contract("Payment.java")
            Feature: payments
            Scenario: payments
              @source("csv://payments.csv", contract="Payment")
              @step("mask")
              @sink("json://out/payments.json")
            """;

    private static final String POLICY =
            """
            herd = "payments"
            [[permit]]
            who = ["alice", "bob"]
            what = ["engineer"]
            """;

    @TempDir Path root;

    private Runi runi = new Runi(Path.of("."));

    private void compile(String herd) throws IOException {
        runi.write("Payment.java", PAYMENT);
        runi.write("payments.dsl", SCENARIO.replace("shop", herd));
        runi.write("payments.csv", "payment_id,currency,amount,iban\na,EUR,5.00,DE1\nb,,x,DE2\n");
        runi.run("compile", "--scenario", "payments.dsl", "--out", "payments.jar").exits(0);
    }

    private static List<String> texts(JsonNode all, String member) {
        List<String> texts = new ArrayList<>();
        all.forEach(it -> texts.add(it.path(member).asText()));
        return texts;
    }

    @Test
    void aChangeIsShownAndAWeakerMaskNeedsASecondPerson() throws IOException {
        try (LeasedServer server = LeasedServer.governed()) {
            runi = server.in(Files.createDirectories(root.resolve("shop")));
            // DatabaseReplicationIT covers drift in processes.
            TestHerd.named("payments", runi).inThreads().strict().apply();
            compile("payments");
            aChangeIsShown();
            aWeakerMaskNeedsASecondPerson();
        }
    }

    private void aChangeIsShown() throws IOException {
        runi.write("New.java", PAYMENT.replace("1.0.0", "1.0.1").replace(", \"CHF\"", ""));
        JsonNode diff =
                runi.run("contract", "diff", "payment", "New.java", "--herd=payments", "--json")
                        .exits(1)
                        .json();
        assertThat(diff.path("direction").asText()).isEqualTo("forward");
        assertThat(diff.path("next").asText()).isEqualTo("2.0.0");
        JsonNode example = diff.at("/changes/0/examples/0");
        assertThat(example.path("rule").asText()).isEqualTo("currency.one-of");
        assertThat(example.path("tried").asText()).isEqualTo("confirmed");
        // Its rows are written by a pipeline that may still write the value.
        assertThat(texts(diff.path("pipelines"), "scenario")).isEmpty();

        runi.run("explain", "--dag", "payments.jar", "--json")
                .exits(0)
                .json()
                .path("proofs")
                .forEach(it -> assertThat(it.path("rules").isArray()).isTrue());
    }

    private void aWeakerMaskNeedsASecondPerson() throws IOException {
        runi.write("shop.policy", POLICY);
        runi.run("policy", "apply", "shop.policy").exits(0);
        runi.write(
                "Payment.java",
                PAYMENT.replace("1.0.0", "2.0.0").replace("@Mask(Masking.REDACT) ", ""));
        String[] compile = {
            "compile", "--scenario", "payments.dsl", "--out", "p.jar", "--json", "--as", "alice"
        };
        assertThat(runi.run(compile).exits(4).codes()).containsExactly("RNK-CLI-037");
        assertThat(runi.folder().resolve("p.jar")).doesNotExist();
        String[] run = {"run", "--scenario", "payments.dsl", "--json", "--as", "alice"};
        assertThat(runi.run(run).exits(4).codes()).containsExactly("RNK-CLI-037");
        String[] approve = {"contract", "approve", "payment@2.0.0", "--json", "--as", "alice"};
        assertThat(runi.run(approve).exits(4).codes()).containsExactly("RNK-CLI-038");
        approve[approve.length - 1] = "bob";
        runi.run(approve).exits(0);
        runi.run(compile).exits(0);
    }

    @Test
    void driftIsNamedAndTheContractThatWouldFitIsOne() throws IOException {
        TestHerd herd =
                TestHerd.in(Files.createDirectory(root.resolve("shop")))
                        .inThreads()
                        .strict()
                        .apply();
        runi = herd.runi();
        compile(herd.name());
        JsonNode drift =
                herd.run("contract", "drift", "payment", "payments.csv", "--adopt", "--json")
                        .exits(1)
                        .json();
        assertThat(texts(drift.path("drifts"), "what")).containsExactly("nullability", "type");
        assertThat(drift.path("proposed").asText()).isEqualTo("2.0.0");
        String written = drift.path("written").asText();
        JsonNode fits =
                herd.run("contract", "drift", written, "payments.csv", "--json").exits(0).json();
        assertThat(fits.path("drifts")).isEmpty();
    }
}
