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

    /** These have no generator. Do not extend the list: a new step or sink needs a generator. */
    private static final Set<String> NOT_GENERATED =
            Set.of(
                    "python",
                    "https",
                    "iceberg",
                    "kafka",
                    "mariadb",
                    "mysql",
                    "oracle",
                    "s3",
                    "sftp",
                    "sqlserver");

    private static final int FIRST = Integer.getInteger("privacy.first", 1);
    private static final int HISTORIES =
            Integer.getInteger("privacy.histories", Sample.LONG ? 500 : 8);

    @TempDir Path root;

    @Test
    void personalValuesAreOnlyWhereTheModelPermitsThem() throws Exception {
        List<String> failures = new ArrayList<>();
        int certified = 0;
        try (DedicatedServer server = new DedicatedServer(new Runi(folder("server")))) {
            for (int seed = FIRST; seed < FIRST + HISTORIES; seed++) {
                PrivacyHistory history = new PrivacyHistory(seed, server.in(folder("seed" + seed)));
                try {
                    history.play();
                } catch (AssertionError e) {
                    history.violations.add(e.toString());
                }
                certified += history.certified ? 1 : 0;
                if (!history.violations.isEmpty()) {
                    failures.add(
                            "Seed " + seed + ": " + String.join("\n", history.violations) + "\n");
                    history.running.forEach(it -> System.out.println(it.dsl() + it.java()));
                }
            }
        }
        assertThat(failures).isEmpty();
        // A product that certified nothing would satisfy all other checks.
        assertThat(certified).isGreaterThanOrEqualTo(HISTORIES / 8);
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
        installed.removeAll(GeneratedScenario.SINKS);
        assertThat(installed).isSubsetOf(NOT_GENERATED);
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(root.toRealPath().resolve(name));
    }
}
