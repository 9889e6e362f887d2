package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker without a master key accepts all commands while it is trusted, and none afterward. */
final class WorkerIT {
    @TempDir Path root;
    private final List<Runi> nodes = new ArrayList<>();
    private Runi voter;
    private Runi worker;

    private Runi node(String name, String... command) throws IOException {
        Runi node = new Runi(Files.createDirectory(root.toRealPath().resolve(name)));
        nodes.add(node.with("XDG_CONFIG_HOME", root.resolve("config-" + name).toString()));
        node.run(
                        Trade.concat(
                                new String[] {
                                    "--name", name, "--listen", "127.0.0.1:" + Ports.free()
                                },
                                command))
                .exits(0);
        return node;
    }

    private static Runi.Result run(Runi node, String command) {
        return node.run(command.split(" "));
    }

    private void awaitReady() {
        Waits.await()
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        run(voter, "nodes list --json")
                                .json()
                                .path("members")
                                .findValuesAsText("status")
                                .equals(List.of("ready", "ready")));
    }

    @BeforeEach
    void start() throws IOException {
        voter = node("n1", "server", "init");
        worker =
                node(
                        "n2",
                        "server",
                        "join",
                        voter.home().resolve("barn/invitation.json").toString(),
                        "--role",
                        "worker");
        awaitReady();
        voter.write("a.herd", "id = \"desk\"\n[policy]\nisolation = \"none\"\n");
        voter.write(
                "Ticket.java",
                """
                import io.runink.api.*;
                @Contract(id = "ticket", version = "1.0.0")
                @Label(name = "subject-key", value = "customer")
                record Ticket(String customer, @Pii String phone, @AtLeast("0") Integer hours) {}
                """);
        voter.write(
                "a.dsl",
                """
                @herd("desk") @contract("Ticket.java")
                Scenario: Tickets
                  @source("csv://in.csv", contract="Ticket")
                  @step("mask", "phone", with="tokenize", key="phones")
                  @sink("csv://out.csv")
                  @dlq("json://rejected.json")
                """);
        voter.write("in.csv", "customer,phone,hours\nC10001,5550101,1\nC10002,5550102,-1\n");
        run(voter, "herd apply a.herd").exits(0);
        putSecret(voter).exits(0);
    }

    @AfterEach
    void stop() {
        nodes.reversed().forEach(it -> it.run("server", "stop"));
    }

    private static Runi.Result putSecret(Runi node) {
        return run(
                node.given("a key for the phones of all customers"),
                "secrets put phones --herd desk");
    }

    private String runTickets() {
        return run(voter, "run --scenario a.dsl --json").exits(0).json().path("run").asText();
    }

    @Test
    void aWorkerForwardsCommandsUntilItIsRestrictedToItsRuns() throws IOException {
        forwardsRepairsAndErasures();
        forwardsAdministration();
        isRestrictedOnceItHasNoDeployment();
        executesOnlyAssignedRuns();

        run(voter, "nodes restrict --lift").exits(0);
        run(worker, "nodes resume n1").exits(0);
        assertThat(root.resolve("config-n2/runink/master.key")).doesNotExist();
        assertThat(root.resolve("config-n1/runink/master.key")).exists();
    }

    private void forwardsRepairsAndErasures() throws IOException {
        String run = runTickets();
        Path output = voter.folder().resolve("out.csv");
        String token = Files.readAllLines(output).get(1).split(",", -1)[1];
        assertThat(
                        run(worker, "secrets detokenize --herd desk phones -- " + token)
                                .exits(0)
                                .toString())
                .contains("5550101", "RNK-CLI-082");
        assertThat(
                        run(
                                        worker,
                                        "secrets detokenize --as nobody --herd desk phones --"
                                                + " "
                                                + token)
                                .exits(4)
                                .out())
                .doesNotContain("5550101");

        assertThat(run(worker, "quarantine fix " + run + " --set hours=-2").exits(1).out())
                .contains("source:3");
        run(worker, "quarantine replay " + run + " --set hours=7").exits(0);
        assertThat(output).content().containsPattern("C10002,.*,7");

        String id =
                run(worker, "compliance erase C10001 --request --json")
                        .json()
                        .path("request")
                        .asText();
        assertThat(run(worker, "compliance approve " + id + " --json").json().path("files"))
                .hasSize(1);
        assertThat(output).content().doesNotContain("C10001");
    }

    private void forwardsAdministration() {
        assertThat(run(worker, "log keys --rotate --json").exits(0).json().path("former"))
                .isNotEmpty();
        run(worker, "barn backup copy --encrypt").exits(0);
        voter.run("barn", "verify", worker.folder().resolve("copy").toString()).exits(0);
    }

    private void isRestrictedOnceItHasNoDeployment() throws IOException {
        for (String file : List.of("a.dsl", "Ticket.java", "in.csv")) {
            Files.copy(voter.folder().resolve(file), worker.folder().resolve(file));
        }
        run(worker, "deploy --scenario a.dsl --name tickets --on-hook go").exits(0);
        assertThat(run(voter, "nodes restrict").exits(4).err()).contains("RNK-BARN-085", "tickets");
        run(worker, "deployments remove tickets").exits(0);
        run(voter, "nodes restrict").exits(0);

        for (String command :
                List.of(
                        "run --scenario a.dsl",
                        "nodes token",
                        "nodes drain n1",
                        "nodes restrict --lift",
                        "config set retention logs-days 1")) {
            assertThat(run(worker, command).exits(4).err()).contains("RNK-BARN-084");
        }
        assertThat(run(worker, "log keys --rotate").exits(4).err())
                .contains("RNK-CLI-083", "restricted");
        putSecret(worker).exits(4);
        assertThat(run(worker, "nodes list").exits(0).out()).contains("Workers are restricted");
        assertThat(run(voter, "log list --denied").exits(0).out()).contains("DrainNode by node n2");
    }

    private void executesOnlyAssignedRuns() throws IOException {
        run(worker, "server stop").exits(0);
        Path forged =
                Files.writeString(
                        worker.home().resolve("lineage/20260101-000000-00000.jsonl"), "{}\n");
        run(worker, "server start").exits(0);
        awaitReady();
        run(voter, "nodes drain n1").exits(0);
        run(voter, "config set retention logs-days 9").exits(0);
        run(worker, "config set agent plugin-mib 100 --node n2").exits(0);
        voter.write("in.csv", "customer,phone,hours\nC10003,5550103,3\nC10004,5550104,-1\n");
        voter.write(
                "a.dsl",
                Files.readString(voter.folder().resolve("a.dsl"))
                        .replace("out.csv\"", "parts/\", mode=\"append\", partition=\"hours\""));

        String run = runTickets();

        assertThat(voter.folder().resolve("parts/hours=3")).isNotEmptyDirectory();
        assertThat(run(voter, "quarantine show " + run).exits(0).out()).contains("hours.at-least");
        assertThat(voter.home().resolve("lineage/" + run + ".jsonl"))
                .content()
                .contains("COMPLETE");
        Waits.await().until(() -> Files.notExists(forged));
        assertThat(voter.home().resolve("lineage").resolve(forged.getFileName())).doesNotExist();
    }
}
