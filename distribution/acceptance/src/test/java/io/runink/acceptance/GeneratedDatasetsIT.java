package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.HistoryServer.Disruption;
import io.runink.acceptance.Violations.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches random projects and events for false states, wrong triggers, leaks and false
 * certificates. {@code -Ddatasets.first=7 -Ddatasets.histories=1} repeats one history.
 */
final class GeneratedDatasetsIT {

    /** CI cannot start these servers. Their sinks share the connector of MariaDB and MySQL. */
    private static final Set<String> WITHOUT_SERVER = Set.of("oracle", "sqlserver");

    /** States and erasures cover all herds, so a long search starts a new home regularly. */
    private static final int HISTORIES_PER_HOME = 15;

    /**
     * The even ones cover all external sinks. The odd ones find the most faults of 1.1.0. The last
     * has a file trigger and logs, and 11, 17 and 27 have a {@link Disruption}.
     */
    private static final String CI_SEEDS = "1,2,4,6,8,9,10,11,12,14,15,16,17,27,93";

    @TempDir Path root;

    private final List<String> failures = new ArrayList<>();
    private int certified;
    private @Nullable Path earlier;

    @Test
    void statesTriggersAndCertificatesAgreeWithTheModel() throws Exception {
        List<Integer> seeds = seeds();
        try (ExternalSinks sinks = new ExternalSinks(folder("served"))) {
            for (int first = 0; first < seeds.size(); first += HISTORIES_PER_HOME) {
                try (HistoryServer server = new HistoryServer(new Runi(folder("server" + first)))) {
                    server.installDrivers();
                    for (int seed :
                            seeds.subList(
                                    first, Math.min(seeds.size(), first + HISTORIES_PER_HOME))) {
                        if (Disruption.of(seed) == Disruption.UPGRADE) {
                            playWithUpgrade(seed, sinks);
                        } else {
                            play(seed, server, sinks);
                        }
                    }
                }
            }
        }
        assertThat(failures).isEmpty();

        // A product that certified nothing would satisfy all other checks.
        assertThat(certified).isGreaterThanOrEqualTo(seeds.size() / 12);
    }

    private static List<Integer> seeds() {
        int first = Integer.getInteger("datasets.first", 1);
        Integer count =
                Integer.getInteger("datasets.histories", Sample.LONG ? Integer.valueOf(500) : null);
        return count == null
                ? parse(System.getProperty("datasets.seeds", CI_SEEDS))
                : IntStream.range(first, first + count).boxed().toList();
    }

    private static List<Integer> parse(String seeds) {
        return Stream.of(seeds.split(",", -1)).map(Integer::valueOf).toList();
    }

    private void playWithUpgrade(int seed, ExternalSinks sinks) throws Exception {
        if (earlier == null) {
            earlier = EarlierRelease.distribution("a590a4a", HistoryServer.EARLIER_RELEASE, root);
        }
        try (HistoryServer server = new HistoryServer(new Runi(folder("old" + seed), earlier))) {
            play(seed, server, sinks);
        }
    }

    /** Odd seeds chain simple pipelines. Even seeds combine all steps and sinks in a few. */
    private void play(int seed, HistoryServer server, ExternalSinks sinks) throws Exception {
        Path folder = folder("seed" + seed);
        long begin = System.nanoTime();
        Violations violations = new Violations();
        try (GeneratedHistory history =
                seed % 2 == 1
                        ? new DatasetHistory(seed, server, folder, sinks, violations)
                        : new PrivacyHistory(seed / 2, server.at(folder), sinks, violations)) {
            try {
                history.play();
            } catch (AssertionError | ConditionTimeoutException | SQLException e) {
                violations.ignored = false;
                violations.require(false, Kind.ERROR, e.toString());
            }
            certified += history.certified() ? 1 : 0;
            System.out.printf(
                    "Seed %d: %d ms%s%s%n",
                    seed,
                    Duration.ofNanos(System.nanoTime() - begin).toMillis(),
                    history.certified() ? ", certified" : "",
                    violations);
            if (!violations.kinds.isEmpty()) {
                failures.add("Seed " + seed + ": " + violations.kinds);
                System.out.println(history.describe());
            }
        }
    }

    @Test
    void aNewStepOrSinkNeedsAGenerator() throws IOException {
        Set<String> installed = new TreeSet<>();
        for (JsonNode list :
                SharedServer.in(root)
                        .run("plugin", "list", "--json")
                        .exits(0)
                        .json()
                        .findValues("connectors")) {
            for (JsonNode connector : list) {
                if (connector.path("directions").toString().contains("sink")) {
                    installed.add(connector.path("scheme").asText());
                }
            }
        }
        Pattern step = Pattern.compile("name=\"?([\\w-]+)\"?;objectClass[^;]*StepFactory");
        try (Stream<Path> plugins = Files.list(Runi.distribution().resolve("lib/plugins"))) {
            for (Path plugin : plugins.filter(it -> it.toString().endsWith(".jar")).toList()) {
                try (JarFile jar = new JarFile(plugin.toFile())) {
                    String provided =
                            String.valueOf(
                                    jar.getManifest()
                                            .getMainAttributes()
                                            .getValue("Provide-Capability"));
                    step.matcher(provided).results().forEach(it -> installed.add(it.group(1)));
                }
            }
        }
        assertThat(installed).contains("join", "csv");
        installed.removeAll(GeneratedScenario.STEPS.keySet());
        installed.removeAll(GeneratedScenario.FILES);
        installed.removeAll(ExternalSinks.OTHERS);
        installed.remove("postgres");
        assertThat(installed).isSubsetOf(WITHOUT_SERVER);
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(root.toRealPath().resolve(name));
    }
}
