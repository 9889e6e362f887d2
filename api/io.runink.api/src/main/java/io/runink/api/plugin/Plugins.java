package io.runink.api.plugin;

import io.runink.api.dag.RemoteUri;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.Schemes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** The kernel's service for installed plugins. Every result is a snapshot. */
@ConsumerType
public interface Plugins {

    /** Returns how to obtain the connector for a scheme, or what to write instead. */
    static Optional<String> optionalRemedy(String scheme) {
        return ReleasedSchemes.remedy(scheme);
    }

    /** Returns the URI that replaces an unencrypted one, together with {@code tls="off"}. */
    static Optional<RemoteUri> encrypted(String uri) {
        return RemoteUri.parse(uri, 80)
                .filter(it -> it.scheme().equals("http"))
                .map(it -> new RemoteUri(ReleasedSchemes.HTTPS, it.host(), it.port(), it.name()));
    }

    /** Returns the installed plugins, sorted by name. */
    List<Plugin> installed();

    /** Returns the plugins in the distribution's catalog, installed or not, sorted by name. */
    List<Plugin> catalogue();

    /**
     * Installs a plugin and its missing dependencies atomically. Their services are registered
     * before this method returns.
     *
     * @param nameOrFile a catalog name or its last segment, or the path of a jar
     * @throws io.runink.api.error.RuninkException if the plugin is not found, is damaged, or does
     *     not resolve; nothing is changed
     */
    Plugin install(String nameOrFile);

    /**
     * Removes a plugin and unregisters its services. Running slices are not affected.
     *
     * @throws io.runink.api.error.RuninkException if it is not installed, or another plugin
     *     requires it
     */
    Plugin remove(String name);

    /** Returns a plugin's settings, with defaults for unset keys. */
    Map<String, String> configuration(String plugin);

    /**
     * Returns the stored values of a plugin, including those {@linkplain ConfigKey#inHerd for one
     * herd}. They are not validated, because each build has its own limits.
     */
    default Map<String, String> stored(String plugin) {
        return configuration(plugin);
    }

    /**
     * Stores a setting durably. It takes effect in the next run.
     *
     * @throws io.runink.api.error.RuninkException if the plugin has no such key or the value is out
     *     of range
     */
    void configure(String plugin, String key, String value);

    /** Returns the builds that scenarios are pinned to. */
    default List<Pin> pins() {
        return List.of();
    }

    /**
     * Returns the jar of a build, even if it has been replaced or removed, so that slices load the
     * build that their run is locked to.
     *
     * @param sha256 the jar's digest
     */
    default Optional<Path> jar(String name, String sha256) {
        return installed().stream()
                .filter(it -> it.name().equals(name) && it.sha256().equals(sha256))
                .map(Plugin::jar)
                .findFirst();
    }

    /**
     * Returns the additional builds that slices can load for runs locked to them: builds replaced
     * by an update, retained for a scenario or command, or received from other nodes.
     */
    default List<Plugin> kept() {
        return List.of();
    }

    /**
     * Stores a build from another node until the next start, for runs that are locked to it. It is
     * verified as for an installation.
     *
     * @param file the jar's path; the caller retains ownership
     * @param sha256 the expected digest
     * @throws io.runink.api.error.RuninkException if the digest differs or verification fails
     */
    default Plugin receive(Path file, String sha256) {
        throw new UnsupportedOperationException("builds of other nodes are not stored here");
    }

    /** Returns the installed plugin for a scheme and direction ({@code source} or {@code sink}). */
    default Optional<Plugin> connector(String scheme, String direction) {
        return installed().stream()
                .filter(plugin ->
                        plugin.connectors().stream()
                                .anyMatch(it ->
                                        it.scheme().equals(scheme)
                                                && it.directions().contains(direction)))
                .findFirst();
    }

    /** Returns the descriptor of the connector for a scheme and direction. */
    default Optional<ConnectorDescriptor> descriptor(String scheme, String direction) {
        return connector(scheme, direction).stream()
                .flatMap(plugin -> plugin.connectors().stream())
                .filter(it -> it.scheme().equals(scheme) && it.directions().contains(direction))
                .findFirst();
    }

    /** Returns the traits of the installed connectors, and of the builds that runs still use. */
    default Schemes schemes() {
        return scheme -> traits(installed(), scheme).or(() -> traits(kept(), scheme));
    }

    private static Optional<DatasetTraits> traits(List<Plugin> plugins, String scheme) {
        return plugins.stream()
                .flatMap(it -> it.connectors().stream())
                .filter(it -> it.scheme().equals(scheme))
                .findFirst()
                .map(ConnectorDescriptor::effectiveTraits);
    }

    /** Returns the installed plugin that provides a step. */
    default Optional<Plugin> step(String name) {
        return installed().stream()
                .filter(plugin -> plugin.steps().stream().anyMatch(it -> it.name().equals(name)))
                .findFirst();
    }

    /** Returns the installed plugin that provides a kind of check. */
    default Optional<Plugin> check(String kind) {
        return installed().stream()
                .filter(plugin -> plugin.checks().stream().anyMatch(it -> it.kind().equals(kind)))
                .findFirst();
    }
}
