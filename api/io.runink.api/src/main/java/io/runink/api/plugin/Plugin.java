package io.runink.api.plugin;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A plugin bundle.
 *
 * @param name its symbolic name, for example {@code io.runink.connector.file}
 * @param version its version
 * @param sha256 the SHA-256 of its jar, in lowercase hexadecimal
 * @param jar the installed file
 * @param connectors the connectors that it provides
 * @param checks the checks that it provides
 * @param steps the steps that it provides
 * @param builtIn whether it is the distribution's build
 * @param rowSettings the settings of its checks and steps, which can change the rows of a run
 */
public record Plugin(
        String name,
        String version,
        String sha256,
        Path jar,
        List<ConnectorDescriptor> connectors,
        List<CheckDescriptor> checks,
        List<StepDescriptor> steps,
        boolean builtIn,
        List<ConfigKey> rowSettings) {

    public Plugin {
        Objects.requireNonNull(name, "name is null");
        Objects.requireNonNull(version, "version is null");
        Objects.requireNonNull(sha256, "sha256 is null");
        Objects.requireNonNull(jar, "jar is null");
        connectors = List.copyOf(connectors);
        checks = List.copyOf(checks);
        steps = List.copyOf(steps);
        rowSettings = List.copyOf(rowSettings);
    }

    /** Describes a plugin whose checks and steps have no settings. */
    public Plugin(
            String name,
            String version,
            String sha256,
            Path jar,
            List<ConnectorDescriptor> connectors,
            List<CheckDescriptor> checks,
            List<StepDescriptor> steps,
            boolean builtIn) {
        this(name, version, sha256, jar, connectors, checks, steps, builtIn, List.of());
    }

    /** Describes a user-installed plugin. */
    public Plugin(
            String name,
            String version,
            String sha256,
            Path jar,
            List<ConnectorDescriptor> connectors,
            List<CheckDescriptor> checks,
            List<StepDescriptor> steps) {
        this(name, version, sha256, jar, connectors, checks, steps, false);
    }

    /** Returns the build ID used in run locks and node offers: {@code name version sha256}. */
    public String build() {
        return name + " " + version + " " + sha256;
    }

    /** Returns a copy that is marked as built-in or not. */
    public Plugin builtIn(boolean so) {
        return new Plugin(name, version, sha256, jar, connectors, checks, steps, so, rowSettings);
    }

    /** Describes a plugin without steps. */
    public Plugin(
            String name,
            String version,
            String sha256,
            Path jar,
            List<ConnectorDescriptor> connectors,
            List<CheckDescriptor> checks) {
        this(name, version, sha256, jar, connectors, checks, List.of());
    }

    /** Returns the settings of all its connectors, checks and steps. */
    public List<ConfigKey> settings() {
        return Stream.concat(
                        connectors.stream().flatMap(it -> it.configuration().stream()),
                        rowSettings.stream())
                .distinct()
                .toList();
    }
}
