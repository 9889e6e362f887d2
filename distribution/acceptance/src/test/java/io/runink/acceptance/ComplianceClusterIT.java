package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compliance results cover the runs and the rejected rows of all nodes. */
final class ComplianceClusterIT {

    @TempDir Path root;
    private LeasedCluster cluster;

    @BeforeEach
    void lease() throws IOException {
        cluster = LeasedCluster.acquire();
    }

    @AfterEach
    void restore() {
        cluster.close();
    }

    private static JsonNode ask(Runi node, int exit, String... words) {
        String[] asked = Trade.concat(new String[] {"--json", "--herd=desk"}, words);
        return node.run(Trade.concat(asked, "compliance")).exits(exit).json();
    }

    @Test
    void anErasureCoversEveryNodeOrNamesIt() throws Exception {
        List<Runi> nodes = cluster.in(root.toRealPath());
        Runi first = nodes.get(0);
        Runi second = nodes.get(1);
        first.write("a.herd", "id = \"desk\"\n[policy]\nisolation = \"none\"\n");
        first.write(
                "Ticket.java",
                """
                import io.runink.api.*;
                @Contract(id = "ticket", version = "1.0.0")
                @Label(name = "subject-key", value = "customer")
                record Ticket(String customer, @Pii String phone, @AtLeast("0") Integer hours) {}
                """);
        first.write(
                "a.dsl",
                """
                @herd("desk")
                @contract("Ticket.java")
                Scenario: Tickets
                  @source("csv://in.csv", contract="Ticket")
                  @sink("json://out.json", reveal="phone")
                  @dlq("json://rejected.json")
                """);
        first.write("in.csv", "customer,phone,hours\nC10001,1,-1\nC10001,1,1\nC2,2,1\nC3,3,-1\n");
        first.run("herd", "apply", "a.herd").exits(0);
        first.write(
                "a.policy",
                "herd = \"desk\"\n[[permit]]\nwho = [\"bob\"]\nwhat = [\"operator\"]\n");
        first.run("policy", "apply", "a.policy").exits(0);
        String run =
                first.run("run", "--scenario", "a.dsl", "--json")
                        .exits(0)
                        .json()
                        .path("run")
                        .asText();

        assertThat(ask(second, 0, "personal").path("columns")).hasSize(2);
        assertThat(ask(second, 1, "erase", "C10001", "--certify").path("places")).hasSize(3);
        Path copy = second.home().resolve("quarantine").resolve(run + ".jsonl");
        assertThat(copy).content().contains("C10001");

        // The searches of the erasure now run on a worker.
        first.run("nodes", "drain", "n1").exits(0);
        String id = ask(first, 0, "erase", "C10001", "--request").path("request").asText();
        JsonNode approval =
                second.run("compliance", "approve", id, "--json", "--as", "bob").exits(1).json();
        assertThat(approval.path("left")).as("logged by n2: %s", failedRequests(second)).hasSize(1);
        assertThat(ask(first, 0, "erasures").findValuesAsText("state")).containsExactly("done");
        assertThat(first.home().resolve("quarantine").resolve(run + ".jsonl"))
                .hasSameTextualContentAs(copy);
        assertThat(copy).content().contains("C3").doesNotContain("C10001");

        // The worker runs the pipeline, and has received the person's digest.
        assertThat(first.run("run", "--scenario", "a.dsl").exits(0).toString())
                .contains("suppressed 2 rows");
        first.run("nodes", "resume", "n1").exits(0);
        partitionsAreStagedOnce(first);
        second.run("server", "stop").exits(0);
        first.write("in.csv", "customer,phone,hours\nC2,2,1\n");
        JsonNode certificate =
                ask(first, 1, "erase", "C10001", "--certify", "--column", "customer");
        assertThat(certificate.path("places")).isEmpty();
        assertThat(certificate.path("unsearched").fieldNames())
                .toIterable()
                .containsExactly("node n2");

        // A report without faults also fails if it is incomplete.
        Files.delete(first.folder().resolve("out.json"));
        JsonNode masking = ask(first, 1, "masking");
        assertThat(masking.required("faults")).isEmpty();
        assertThat(masking.required("unsearched").toString()).contains("another node may have it");
    }

    private static List<String> failedRequests(Runi node) throws IOException {
        return Files.readAllLines(node.home().resolve("logs/runink.jsonl")).stream()
                .filter(it -> it.contains("did not respond"))
                .toList();
    }

    /** A cluster lists a run's files for replication, and again for the commit. */
    private static void partitionsAreStagedOnce(Runi node) throws IOException {
        node.write(
                "Day.java",
                "@io.runink.api.Contract(id = \"day\", version = \"1.0.0\") record Day(int n, int v) {}");
        node.write("days.csv", "n,v\n1,2\n");
        node.write(
                "days.dsl",
                """
                @herd("desk")
                @contract("Day.java")
                Scenario: Days
                  @source("csv://days.csv", contract="Day")
                  @sink("csv://days/", mode="append", partition="n")
                """);
        node.run("run", "--scenario", "days.dsl").exits(0);
        assertThat(node.folder().resolve("days/n=1")).isNotEmptyDirectory();
    }
}
