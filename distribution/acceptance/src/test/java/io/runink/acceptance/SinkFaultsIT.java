package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects seeded faults into five machines while a run writes to five systems, and compares their
 * rows with the source after each fault. {@code -Plong} injects 100; the properties {@code
 * runink.faults} and {@code runink.seed} select other trials.
 */
final class SinkFaultsIT {
    private static final int MACHINES = 5;
    private static final int FAULTS = Integer.getInteger("runink.faults", Sample.LONG ? 100 : 2);
    private static final long SEED = Long.getLong("runink.seed", 1);

    /** Odd seeds restrict the workers, and even seeds also submit runs on them. */
    private static final boolean RESTRICTED = SEED % 2 != 0;

    private static final Set<String> ENDED = Set.of("completed", "failed", "cancelled");

    /** A short trial has the first kinds, because {@link UnreliableClusterIT} has the others. */
    private enum Fault {
        /** The server and its slices are suspended. */
        FREEZE,
        FULL_DISK,
        /** The systems stay reachable, so the old attempt continues. */
        PARTITION,
        KILL,
        LOSE_DISK
    }

    @TempDir Path temporary;
    private final Random random = new Random(SEED);
    private final List<AutoCloseable> started = new ArrayList<>();
    private final List<ProcessHandle> frozen = new ArrayList<>();
    private Namespaces network;
    private Machines machines;
    private EventPipeline events;

    @BeforeEach
    void start() throws Exception {
        Optional<Namespaces> namespaces = Namespaces.of(MACHINES);
        assumeTrue(namespaces.isPresent(), "network namespaces need root, and 'ip' of iproute2");
        network = namespaces.orElseThrow();
        started.add(network);
        events = new EventPipeline();
        LoopbackRelay.start(events.ports(), network, MACHINES, temporary, started);
        machines = new Machines(temporary.toRealPath(), network, true);
        started.add(machines::wipeAll);
        started.add(machines::stop);
        Runi first = machines.install(1);
        machines.found(1);
        first.run("config", "set", "cluster", "lease-seconds", "10").exits(0);
        if (RESTRICTED) {
            first.run("nodes", "restrict").exits(0);
        }
        for (int machine = 2; machine <= MACHINES; machine++) {
            machines.join(machine, 1);
        }
        events.install(first, dag());
        first.run("deploy", "--dag", dag(), "--name", "events", "--on-hook", "never").exits(0);
    }

    @AfterEach
    void stop() throws Exception {
        frozen.forEach(ProcessHandle::destroyForcibly);
        assertAll(started.reversed().stream().map(it -> it::close));
    }

    @Test
    void everySystemHasEveryRowExactlyOnce() throws Exception {
        Fault[] kinds = Fault.values();
        for (int i = 0; i < FAULTS; i++) {
            try {
                inject(kinds[i < kinds.length ? i : random.nextInt(kinds.length)], i);
                events.assertCopied();
            } catch (AssertionError | RuntimeException e) {
                Path logs = Path.of("target", "sink-faults-" + SEED);
                machines.saveLogs(logs);
                throw new AssertionError("fault %d of seed %d; see %s".formatted(i, SEED, logs), e);
            }
        }
        // A node that has returned may still hold an old attempt, which must not publish anything.
        events.add();
        assertThat(awaitEnd(1, startRun(1)).path("status").asText()).isEqualTo("completed");
        List<String> runs = ask(1, "runs", "list", "--limit", "1000").findValuesAsText("run");
        assertThat(runs).hasSizeGreaterThan(FAULTS);
        Waits.await()
                .untilAsserted(() ->
                        assertThat(events.staged())
                                .noneMatch(it -> runs.stream().anyMatch(it::contains)));
        for (int machine = 1; machine <= MACHINES; machine++) {
            assertThat(
                            machines.on(machine)
                                    .run("quarantine", "list", "--json")
                                    .exits(0)
                                    .json()
                                    .path("rows")
                                    .asInt())
                    .as("the rejected rows on machine %d", machine)
                    .isEqualTo(events.invalidRows());
        }
        events.assertCopied();
    }

    private void inject(Fault fault, int number) throws Exception {
        int asked = 1 + random.nextInt(RESTRICTED ? Machines.VOTERS : MACHINES);
        String phase = random.nextInt(3) == 0 ? "running" : "committing";
        boolean leader = random.nextInt(5) == 0;
        int delay = random.nextInt(phase.equals("running") ? 3000 : 300);
        events.add();
        Runi client = machines.on(asked);
        String previous =
                Waits.await()
                        .until(() -> ask(asked, "runs", "list"), it -> it.has("runs"))
                        .at("/runs/0/run")
                        .asText();
        Process command =
                random.nextInt(4) == 0
                        ? client.start("deployments", "run", "events")
                        : client.start("run", "--dag", dag());
        started.add(command::destroy);
        String run =
                Waits.await()
                        .failFast(() ->
                                assertThat(command.isAlive() || command.exitValue() == 0)
                                        .as(client.said(command))
                                        .isTrue())
                        .until(
                                () ->
                                        ask(asked, "runs", "list", "--limit", "1")
                                                .at("/runs/0/run")
                                                .asText(previous),
                                it -> !it.equals(previous));
        int victim = leader ? leader(asked) : executor(asked, run);
        int witness = victim == 2 ? 3 : 2;
        String name = machines.node(victim).name();
        ProcessHandle server = ProcessHandle.of(machines.pid(victim)).orElseThrow();
        Waits.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> status(witness, run), it -> it.equals(phase) || ENDED.contains(it));
        Thread.sleep(delay);
        begin(fault, victim, server);
        System.out.printf(
                "%s fault %d: %s of %s while run %s is %s%n",
                Instant.now(), number, fault, name, run, status(witness, run));
        if (number >= Fault.values().length && random.nextInt(3) > 0) {
            // The node returns before or during the takeover, which begins after about six seconds.
            Thread.sleep(random.nextInt(10_000));
        } else {
            awaitEnd(witness, run);
        }
        end(fault, victim, witness);
        JsonNode ended = awaitEnd(witness, run);
        Waits.await()
                .alias(name + " is back")
                .until(() -> machines.has(victim, machines.node(victim).name(), "ready"));
        Runi.Result result = client.result(command);
        assertThat(result.out() + result.err()).as("the command names its run").contains(run);
        if (fault == Fault.FREEZE
                || fault == Fault.PARTITION
                || (asked != victim && fault != Fault.FULL_DISK)) {
            result.exits(0);
        }
        // A full disk is an error of the run on that node. The next run must read its rows again.
        if (fault == Fault.FULL_DISK && ended.path("status").asText().equals("failed")) {
            System.out.println(ended.findValues("problems"));
            ended = awaitEnd(witness, startRun(witness));
        }
        assertThat(ended.path("status").asText())
                .as("%s", ended.findValues("problems"))
                .isEqualTo("completed");
    }

    private void begin(Fault fault, int victim, ProcessHandle server) throws IOException {
        switch (fault) {
            case FREEZE -> {
                frozen.add(server);
                server.descendants().forEach(frozen::add);
                signal("STOP");
            }
            case FULL_DISK -> machines.fill(victim);
            case PARTITION -> {
                network.mute(victim);
                network.deafen(victim);
            }
            case KILL, LOSE_DISK -> server.destroyForcibly();
        }
    }

    /** Ends a fault with the procedure in the manual. */
    private void end(Fault fault, int victim, int witness) throws IOException {
        switch (fault) {
            case FREEZE -> {
                signal("CONT");
                frozen.clear();
            }
            case FULL_DISK -> {
                machines.free(victim);
                machines.on(victim).run("server", "stop").exits(0);
                machines.on(victim).run("server", "start").exits(0);
            }
            case PARTITION -> network.listen(victim);
            case KILL -> machines.on(victim).run("server", "start").exits(0);
            case LOSE_DISK -> {
                machines.wipe(victim);
                machines.on(witness).run("barn", "remove", machines.node(victim).name()).exits(0);
                machines.join(victim, witness);
            }
        }
        Waits.await()
                .alias("all nodes have all files")
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () ->
                                ask(witness, "barn", "status")
                                        .at("/files/nodes")
                                        .findValuesAsText("state"),
                        Collections.nCopies(MACHINES, "current")::equals);
    }

    /** The exit status is ignored, because a slice may have exited in the meantime. */
    private void signal(String name) throws IOException {
        String pids = frozen.stream().map(it -> " " + it.pid()).collect(Collectors.joining());
        new ProcessBuilder("sh", "-c", "kill -" + name + pids).start().onExit().join();
    }

    private String startRun(int asked) {
        return machines.on(asked)
                .run("deployments", "run", "events", "--json")
                .exits(0)
                .json()
                .path("run")
                .asText();
    }

    private int leader(int asked) {
        return Waits.await()
                .until(
                        () -> machines.of(ask(asked, "barn", "status").at("/barn/leader").asText()),
                        it -> it > 0);
    }

    /** Returns the machine that executes a run, or the asked one if the run was too quick. */
    private int executor(int asked, String run) {
        return Waits.await()
                .alias("run " + run + " starts")
                .until(
                        () ->
                                machines.members(asked).stream()
                                        .filter(it -> it.path("runs").toString().contains(run))
                                        .map(it -> machines.of(it.path("name").asText()))
                                        .findFirst()
                                        .orElseGet(() ->
                                                ENDED.contains(status(asked, run)) ? asked : 0),
                        it -> it > 0);
    }

    private JsonNode awaitEnd(int asked, String run) {
        Waits.await()
                .alias("run " + run + " ends")
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> status(asked, run), ENDED::contains);
        return Waits.await()
                .until(
                        () -> ask(asked, "runs", "show", run),
                        it -> ENDED.contains(it.path("status").asText()));
    }

    /** Returns the status of the newest run; empty during an election. */
    private String status(int asked, String run) {
        JsonNode newest = ask(asked, "runs", "list", "--limit", "1").at("/runs/0");
        return newest.path("run").asText().equals(run) ? newest.path("status").asText() : "";
    }

    private JsonNode ask(int machine, String... words) {
        return machines.on(machine).run(Trade.concat(new String[] {"--json"}, words)).json();
    }

    private String dag() {
        return temporary.resolve("events.jar").toString();
    }
}
