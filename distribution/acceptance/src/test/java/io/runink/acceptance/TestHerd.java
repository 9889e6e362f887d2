package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A herd that belongs to one test. Its commands use the real compiler and Barn, and its runs reuse
 * real slices at the strongest isolation level that the user has.
 *
 * {@snippet :
 * TestHerd herd = TestHerd.in(folder).grant("hosts", endpoint).apply();
 * herd.runi().write("copy.dsl", SCENARIO);
 * JsonNode report = herd.complete("copy.dsl");
 * }
 */
final class TestHerd {

    private static final AtomicInteger CREATED = new AtomicInteger();

    private final Runi runi;
    private final String name;
    private final Map<String, String> grants = new TreeMap<>();
    private String exposures = "report";
    private String masks = "";
    private String isolation = FiveCommandsTest.level();

    private TestHerd(Runi runi, String name) {
        this.runi = runi;
        this.name = name;
    }

    /** Defines a herd with a unique name on the shared server, with a workspace in a directory. */
    static TestHerd in(Path folder) {
        return unique(SharedServer.in(folder));
    }

    /** Defines a herd with a name that no test JVM has used, in the home of {@code runi}. */
    static TestHerd unique(Runi runi) {
        return new TestHerd(
                runi, "test-" + ProcessHandle.current().pid() + "-" + CREATED.incrementAndGet());
    }

    /** Defines a herd in the home of {@code runi}, for tests that need their own home or a name. */
    static TestHerd named(String name, Runi runi) {
        return new TestHerd(runi, name);
    }

    TestHerd isolation(String level) {
        isolation = level;
        return this;
    }

    /**
     * Runs slices as threads, except with {@code -Plong}. This is for tests of results whose slices
     * are seldom reused, as in searches and on engines, if another test covers the same connectors
     * and commands in processes.
     */
    TestHerd inThreads() {
        return Sample.LONG ? this : isolation("none");
    }

    /** Does the same for a herd that a file of the workspace defines. */
    static void inThreads(Runi runi, String file) throws IOException {
        if (!Sample.LONG) {
            String herd = Files.readString(runi.folder().resolve(file));
            runi.write(file, herd.replaceFirst("(?m)^isolation = .*", "isolation = \"none\""));
            runi.run("herd", "apply", file).exits(0);
        }
    }

    /** Undoes {@link #inThreads()}, for a herd that several tests share. */
    TestHerd inProcesses() {
        return isolation(FiveCommandsTest.level());
    }

    /** Sets the policy that new herds have: possible exposures need an approval. */
    TestHerd strict() {
        exposures = "approve";
        return this;
    }

    TestHerd requiringMasks() {
        masks = "personal-data = \"masked\"";
        return this;
    }

    /** Replaces the grants of one kind, such as {@code hosts} or {@code commands}. */
    TestHerd grant(String kind, String... values) {
        grants.put(
                kind,
                Stream.of(values)
                        .map(it -> '"' + it + '"')
                        .collect(Collectors.joining(", ", kind + " = [", "]\n")));
        return this;
    }

    /** Registers or changes the herd. Its quota is high, so that the machine decides what fits. */
    TestHerd apply() throws IOException {
        String file = "herd/" + name + ".herd";
        runi.write(
                file,
                """
                id = "%s"
                [quota]
                slices = 64
                cpu = 128
                memory = "64 GiB"
                [policy]
                isolation = "%s"
                reuse-slices = true
                possible-exposures = "%s"
                %s
                [grants]
                %s
                """
                        .formatted(
                                name,
                                isolation,
                                exposures,
                                masks,
                                String.join("", grants.values())));
        runi.run("herd", "apply", file).exits(0);
        return this;
    }

    /** Stores a secret in the vault. */
    void secret(String secret, String value) {
        runi.given(value);
        run("secrets", "put", secret).exits(0);
    }

    /** Runs a command that accepts {@code --herd}. */
    Runi.Result run(String... arguments) {
        return runi.run(Trade.concat(new String[] {"--herd", name}, arguments));
    }

    /** Runs a scenario file, asserts that the run succeeds, and returns its report. */
    JsonNode complete(String scenario, String... options) {
        return run(Trade.concat(options, "run", "--scenario", scenario, "--json")).exits(0).json();
    }

    String name() {
        return name;
    }

    /** Returns the workspace, for its files and for commands that need no herd. */
    Runi runi() {
        return runi;
    }
}
