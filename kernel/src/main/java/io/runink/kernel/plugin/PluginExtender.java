package io.runink.kernel.plugin;

import io.runink.api.error.RuninkException;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepDescriptor;
import io.runink.kernel.error.PluginError;
import io.runink.kernel.plugin.manifest.ManifestHeader;
import io.runink.kernel.plugin.manifest.PluginDescriptors;
import io.runink.kernel.plugin.store.PluginStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.util.tracker.BundleTracker;
import org.osgi.util.tracker.BundleTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An OSGi extender that registers a descriptor service for every capability of every started
 * plugin. It reads only the manifest and loads no classes. The services exist while the bundle is
 * started, regardless of who started it.
 */
final class PluginExtender implements BundleTrackerCustomizer<PluginExtender.Published> {

    private static final Logger LOG = LoggerFactory.getLogger(PluginExtender.class);

    /** A plugin and its descriptor services. */
    record Published(Plugin plugin, List<ServiceRegistration<?>> services) {}

    private final BundleContext context;
    private final PluginStore store;
    private final BundleTracker<Published> tracker;
    private final Map<Bundle, Plugin> plugins = new ConcurrentHashMap<>();
    private final Map<String, Plugin> seen = new ConcurrentHashMap<>();

    PluginExtender(BundleContext context, PluginStore store) {
        this.context = context;
        this.store = store;
        this.tracker = new BundleTracker<>(context, Bundle.ACTIVE, this);
    }

    void open() {
        tracker.open();
    }

    void close() {
        tracker.close();
    }

    /**
     * Returns the started plugins, sorted by name. During an update both builds are started, and
     * the newer one takes precedence.
     */
    List<Plugin> plugins() {
        SortedMap<String, Plugin> latest = new TreeMap<>();
        plugins.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparingLong(Bundle::getBundleId)))
                .forEach(it -> latest.put(it.getValue().name(), it.getValue()));
        return List.copyOf(latest.values());
    }

    /** Returns the last known build of a plugin that was started in this kernel. */
    Optional<Plugin> last(String name) {
        return Optional.ofNullable(seen.get(name));
    }

    @Override
    public @Nullable Published addingBundle(Bundle bundle, @Nullable BundleEvent event) {
        try {
            Plugin plugin = describe(bundle);
            if (plugin == null) {
                return null;
            }
            plugins.put(bundle, plugin);
            seen.put(plugin.name(), plugin);
            List<ServiceRegistration<?>> services = new ArrayList<>();
            for (ConnectorDescriptor it : plugin.connectors()) {
                Map<String, Object> properties = properties(plugin);
                properties.put("scheme", it.scheme());
                properties.put("directions", it.directions().toArray(String[]::new));
                services.add(
                        context.registerService(
                                ConnectorDescriptor.class,
                                it,
                                FrameworkUtil.asDictionary(properties)));
            }
            for (CheckDescriptor it : plugin.checks()) {
                Map<String, Object> properties = properties(plugin);
                properties.put("kind", it.kind());
                services.add(
                        context.registerService(
                                CheckDescriptor.class, it, FrameworkUtil.asDictionary(properties)));
            }
            for (StepDescriptor it : plugin.steps()) {
                Map<String, Object> properties = properties(plugin);
                properties.put("step", it.name());
                services.add(
                        context.registerService(
                                StepDescriptor.class, it, FrameworkUtil.asDictionary(properties)));
            }
            return new Published(plugin, services);
        } catch (RuninkException e) {
            // It was started without going through the store; continue without its services.
            LOG.warn("bundle {} is not a usable plugin: {}", bundle, e.getMessage());
            return null;
        }
    }

    private static Map<String, Object> properties(Plugin plugin) {
        Map<String, Object> properties = new HashMap<>();
        properties.put("plugin", plugin.name());
        properties.put("version", plugin.version());
        return properties;
    }

    @Override
    public void modifiedBundle(Bundle bundle, @Nullable BundleEvent event, Published published) {
        // An update stops the bundle, which removes it, and starts it, which adds it.
    }

    @Override
    public void removedBundle(Bundle bundle, @Nullable BundleEvent event, Published published) {
        plugins.remove(bundle);
        published.services().forEach(ServiceRegistration::unregister);
    }

    private @Nullable Plugin describe(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        String name = bundle.getSymbolicName();
        if (revision == null || name == null) {
            return null;
        }
        List<ManifestHeader.Clause> clauses = new ArrayList<>();
        for (BundleCapability it : revision.getDeclaredCapabilities(null)) {
            clauses.add(new ManifestHeader.Clause(it.getNamespace(), it.getAttributes()));
        }
        PluginDescriptors descriptors =
                PluginDescriptors.of(name, clauses, entry -> read(bundle, entry));
        if (descriptors.isEmpty()) {
            return null;
        }
        Path jar = jar(bundle);
        try {
            return descriptors.plugin(name, bundle.getVersion().toString(), store.digest(jar), jar);
        } catch (IOException e) {
            throw PluginError.UNREADABLE.exception(
                    "plugin '" + jar + "' cannot be read (" + e.getMessage() + ")",
                    "install it from a file that will not be moved");
        }
    }

    private static byte @Nullable [] read(Bundle bundle, String entry) throws IOException {
        URL url = bundle.getEntry(entry);
        if (url == null) {
            return null;
        }
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    /** Returns the file that a bundle was installed from, and from which slices load it. */
    private static Path jar(Bundle bundle) {
        String location = bundle.getLocation();
        String uri =
                location.startsWith("reference:")
                        ? location.substring("reference:".length())
                        : location;
        if (uri.startsWith("file:")) {
            Path file = Path.of(URI.create(uri));
            if (Files.isRegularFile(file)) {
                return file;
            }
        }
        throw PluginError.UNREADABLE.exception(
                "plugin '"
                        + Objects.toString(bundle.getSymbolicName())
                        + "' was installed from '"
                        + location
                        + "', expected a local file",
                "install it with 'runi plugin install FILE'");
    }
}
