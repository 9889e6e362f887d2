package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches combinations of steps, sinks and commands for leaks and false certificates. */
final class GeneratedPrivacyIT {

    /** CI cannot start these servers. Their sinks share the connector of MariaDB and MySQL. */
    private static final Set<String> WITHOUT_SERVER = Set.of("oracle", "sqlserver");

    /** Each history searches the whole home, so a long search starts a new one regularly. */
    private static final int HISTORIES_PER_HOME = 25;

    private static final int FIRST = Integer.getInteger("privacy.first", 1);
    private static final int HISTORIES =
            Integer.getInteger("privacy.histories", Sample.LONG ? 500 : 8);

    @TempDir Path root;

    private final List<String> failures = new ArrayList<>();
    private int certified;

    @Test
    void personalValuesAreOnlyWhereTheModelPermitsThem() throws Exception {
        int end = FIRST + HISTORIES;
        try (ExternalSinks sinks = new ExternalSinks(folder("served"))) {
            for (int first = FIRST; first < end; first += HISTORIES_PER_HOME) {
                Runi home = new Runi(folder("server" + first));
                try (DedicatedServer _ = new DedicatedServer(home)) {
                    home.run("plugin", "install", JdbcIT.driver()).exits(0);
                    home.run("plugin", "install", JdbcIT.driver("com.mysql.cj.jdbc.Driver"))
                            .exits(0);
                    for (int seed = first;
                            seed < Math.min(end, first + HISTORIES_PER_HOME);
                            seed++) {
                        play(seed, new PrivacyHistory(seed, home.at(folder("seed" + seed)), sinks));
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
        // A product that certified nothing would satisfy all other checks.
        assertThat(certified).isGreaterThanOrEqualTo(HISTORIES / 8);
    }

    private void play(int seed, PrivacyHistory history) throws Exception {
        try {
            history.play();
        } catch (AssertionError e) {
            history.violations.add(e.toString());
        }
        certified += history.certified ? 1 : 0;
        System.out.printf(
                "Seed %d: %d pipelines, %s, violations: %s%n",
                seed,
                history.running.size(),
                history.certified ? "certified" : "not certified",
                history.violations);
        if (!history.violations.isEmpty()) {
            failures.add("Seed " + seed + ": " + String.join("\n", history.violations) + "\n");
            history.running.forEach(it -> it.files.values().forEach(System.out::println));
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
