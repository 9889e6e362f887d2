package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests five nodes with separate addresses, set up as in {@code docs/operations/cluster.md}. While
 * each executes a run, one is killed, one disconnected and one drained; then all rejoin. {@code
 * -Plong} also targets other nodes, including the leader, and adds one-way disconnections.
 */
final class FiveNodesIT {

    private static final int NODES = 5;
    private static final boolean LONG = Boolean.getBoolean("runink.long");

    /** Runs per round; some that find no free node wait. */
    private static final int RUNS = LONG ? 20 : NODES;

    /** Far longer than the default lease, which this test uses, to allow for a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final List<String> ROWS = List.of("id", "a", "b", "c");

    /** The node that the page gives the label {@code zone=eu}. */
    private static final int LABELLED = 5;

    /** How a node is cut off. */
    private enum Way {
        WHOLLY,
        NOT_HEARD,
        HEARS_NOTHING
    }

    /** A round's victims. At most one of the three voting nodes is killed or disconnected. */
    private record Faults(int killed, int cut, int drained, Way way) {

        /** Returns an unaffected node. */
        int witness() {
            return IntStream.rangeClosed(1, NODES)
                    .filter(it -> it != killed && it != cut && it != drained)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static final List<Faults> ROUNDS =
            Stream.of(
                            new Faults(4, 5, 3, Way.WHOLLY),
                            new Faults(1, 4, 5, Way.NOT_HEARD),
                            new Faults(5, 2, 4, Way.HEARS_NOTHING),
                            new Faults(3, 5, 2, Way.HEARS_NOTHING),
                            new Faults(4, 1, 2, Way.NOT_HEARD))
                    .limit(LONG ? 5 : 1)
                    .toList();

    @TempDir Path temporary;

    private final List<Runi> nodes = new ArrayList<>();
    private Optional<Namespaces> network = Optional.empty();
    private int runs;

    /** Stops all nodes at once; otherwise the last would wait for a lost majority. */
    @AfterEach
    void stop() throws Exception {
        List<Process> stops = new ArrayList<>();
        for (Runi it : nodes) {
            stops.add(it.start("server", "stop"));
        }
        for (int i = 0; i < stops.size(); i++) {
            nodes.get(i).result(stops.get(i));
        }
        network.ifPresent(Namespaces::close);
    }

    @Test
    void everyRunEndsOnceWhateverBecomesOfItsNode() throws Exception {
        network = Namespaces.of(NODES);
        assumeTrue(network.isPresent(), "network namespaces need root, and 'ip' of iproute2");
        Namespaces cables = network.orElseThrow();
        start(cables);
        Path gate = compile(node(1).folder());
        for (Faults faults : ROUNDS) {
            Files.deleteIfExists(gate);
            submit();
            int witness = faults.witness();
            await("each node works on a run", () -> count(witness, working(1)) == NODES);

            strike(faults, cables);
            if (faults.cut() == LABELLED) {
                saysWhatItWaitsFor(witness);
            }
            // Now the attempt on the node that is cut off ends as well, and must not commit.
            Files.createFile(gate);
            cables.mend(faults.cut());
            cables.listen(faults.cut());
            node(faults.killed()).run("server", "start").exits(0);
            node(witness).run("nodes", "resume", "n" + faults.drained()).exits(0);

            await("all runs complete", () -> completed(witness) == runs);
            await("all nodes take runs again", () -> ready(witness));
            publishedOnce(node(1).folder().resolve("out"));
        }
    }

    /** Runs the documented commands, each in its node's namespace. */
    private void start(Namespaces cables) throws Exception {
        Path page =
                Path.of(
                        System.getProperty("runink.checkout", "../.."),
                        "docs",
                        "operations/cluster.md");
        List<String> commands =
                Files.readAllLines(page).stream()
                        .filter(it -> it.startsWith("RUNINK_HOME="))
                        .toList();
        Path root = temporary.toRealPath();
        for (String command : commands) {
            // RUNINK_HOME=a/.runink runi server init …
            List<String> words = List.of(command.split(" ", -1));
            String folder = words.getFirst().replaceAll(".*=|/.*", "");
            int node = folder.charAt(0) - 'a' + 1;
            if (node > nodes.size()) {
                Path own = Files.createDirectory(root.resolve(folder));
                nodes.add(new Runi(own).behind(cables.inside(node)));
            }
            String[] arguments =
                    words.stream()
                            .skip(2)
                            .map(it -> it.replaceFirst("^127\\.0\\.0\\.1:", host(node)))
                            .map(it -> it.startsWith("a/") ? root.resolve(it).toString() : it)
                            .toArray(String[]::new);
            node(node).run(arguments).exits(0);
        }
        assertThat(nodes).hasSize(NODES);
        await("all nodes take runs", () -> ready(1));
    }

    private static String host(int node) {
        return Namespaces.host(node) + ":";
    }

    private Runi node(int number) {
        return nodes.get(number - 1);
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("%s in time", what).isNegative();
            Thread.sleep(1000);
        }
    }

    /** Counts the matching nodes as one node reports them; 0 during a leader election. */
    private long count(int asked, Predicate<JsonNode> so) {
        List<JsonNode> members = new ArrayList<>();
        node(asked).run("nodes", "list", "--json").json().path("members").forEach(members::add);
        return members.stream().filter(so).count();
    }

    private boolean ready(int asked) {
        return count(asked, status("ready")) == NODES;
    }

    /** Returns whether a node matches. */
    private boolean is(int asked, int node, Predicate<JsonNode> so) {
        return count(asked, so.and(it -> it.path("name").asText().equals("n" + node))) == 1;
    }

    private static Predicate<JsonNode> status(String expected) {
        return it -> it.path("status").asText().equals(expected);
    }

    private static Predicate<JsonNode> working(int runs) {
        return it -> it.path("runs").size() == runs;
    }

    /** Compiles a pipeline whose runs each occupy a node until the returned file exists. */
    private Path compile(Path folder) throws IOException {
        Path gate = temporary.toRealPath().resolve("gate");
        Files.write(folder.resolve("items.csv"), ROWS);
        Files.writeString(
                folder.resolve("Items.java"),
                """
                import io.runink.api.*;

                final class Items {
                    @Contract(id = "item", version = "1.0.0", owner = "sales")
                    record Item(@Required String id) {}

                    @Step("Await")
                    static Item await(Item item) throws InterruptedException {
                        while (!java.nio.file.Files.exists(java.nio.file.Path.of("%s"))) {
                            Thread.sleep(200);
                        }
                        return item;
                    }
                }
                """
                        .formatted(gate));
        Files.writeString(
                folder.resolve("busy.herd"),
                """
                id = "busy"
                [policy]
                isolation = "process"
                reuse-slices = true
                [quota]
                slices = 30
                cpu = 60
                memory = "30 GiB"
                """);
        Files.writeString(
                folder.resolve("items.dsl"),
                """
                @herd("busy")
                @contract("Items.java")
                @affinity(apart="items")
                Scenario: Items
                  @source("csv://items.csv", contract="Item")
                  @step("Await")
                  @sink("csv://out/items.csv", name="items")
                """);
        node(1).run("herd", "apply", "busy.herd").exits(0);
        node(1).run("compile", "--scenario", "items.dsl", "--out", "items.jar").exits(0);
        Files.writeString(
                folder.resolve("eu.dsl"),
                Files.readString(folder.resolve("items.dsl"))
                        .replace("apart=\"items\"", "label=\"zone=eu\""));
        node(1).run("compile", "--scenario", "eu.dsl", "--out", "eu.jar").exits(0);
        return gate;
    }

    private void submit() {
        for (int i = 0; i < RUNS; i++) {
            String output = "items=csv://out/" + runs + ".csv";
            node(1).run("run", "--detach", "--dag", "items.jar", "--output", output).exits(0);
            runs++;
        }
    }

    /** Injects the faults, and waits until they are detected and the drained node is idle. */
    private void strike(Faults faults, Namespaces cables) throws Exception {
        int witness = faults.witness();
        JsonNode server = node(faults.killed()).run("server", "status", "--json").exits(0).json();
        node(witness).run("nodes", "drain", "n" + faults.drained(), "--within", "1s").exits(0);
        switch (faults.way()) {
            case WHOLLY -> cables.cut(faults.cut());
            case NOT_HEARD -> cables.mute(faults.cut());
            case HEARS_NOTHING -> cables.deafen(faults.cut());
        }
        Slices.kill(server.path("pid").asLong());

        await("the drained node is empty", () -> is(witness, faults.drained(), working(0)));
        await("the killed node is lost", () -> is(witness, faults.killed(), status("lost")));
        await("the one that is cut off, too", () -> is(witness, faults.cut(), status("lost")));
    }

    /** Checks a run that only the disconnected node could take, and one that must run apart. */
    private void saysWhatItWaitsFor(int asked) throws InterruptedException {
        JsonNode apart = why(asked, waiting(asked));
        assertThat(apart.path("cause").asText()).as("%s", apart).isEqualTo("apart");

        String output = "items=csv://out/" + runs + ".csv";
        String run =
                node(1).run("run", "--detach", "--dag", "eu.jar", "--output", output)
                        .exits(0)
                        .out()
                        .strip();
        runs++;
        JsonNode why = why(asked, run);
        assertThat(why.path("cause").asText()).as("%s", why).isEqualTo("no-node");
        assertThat(why.path("reason").asText())
                .contains(
                        "node 'n1' lacks the label 'zone=eu'", "node 'n" + LABELLED + "' is lost");
        assertThat(why.path("change").asText())
                .isEqualTo("it would start now if node 'n" + LABELLED + "' rejoined the cluster");
    }

    private JsonNode why(int asked, String run) {
        return node(asked).run("why", run, "--json").exits(0).json();
    }

    /** Returns a run that must restart but has no node yet. */
    private String waiting(int asked) throws InterruptedException {
        List<String> found = new ArrayList<>();
        await(
                "a run waits",
                () -> {
                    node(asked)
                            .run("runs", "list", "--json")
                            .json()
                            .path("runs")
                            .forEach(it -> {
                                if (it.path("status").asText().equals("pending")) {
                                    found.add(it.path("run").asText());
                                }
                            });
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    private int completed(int asked) {
        List<String> status = new ArrayList<>();
        node(asked)
                .run("runs", "list", "--json")
                .json()
                .path("runs")
                .forEach(it -> status.add(it.path("status").asText()));
        assertThat(status).doesNotContain("failed", "cancelled");
        return (int) status.stream().filter("completed"::equals).count();
    }

    /** Asserts that each output is complete and contains nothing staged by another attempt. */
    private void publishedOnce(Path folder) throws Exception {
        await("nothing else is in " + folder, () -> files(folder).size() == runs);
        for (Path output : files(folder)) {
            assertThat(Files.readAllLines(output)).as("%s", output).isEqualTo(ROWS);
        }
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
