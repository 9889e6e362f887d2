package io.runink.kernel.plugin;

import io.runink.api.node.HomeSettings;
import io.runink.api.plugin.ConfigKey;
import io.runink.api.plugin.Pin;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.Verification;
import io.runink.kernel.bridge.FrameworkBridge;
import io.runink.kernel.bridge.KernelComponent;
import io.runink.kernel.plugin.PluginConfiguration.Configurable;
import io.runink.kernel.plugin.store.AvailablePlugins;
import io.runink.kernel.plugin.store.PluginStore;
import io.runink.kernel.plugin.verification.PluginVerifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.bundle.CollisionHook;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Provides the installed plugins as a service. */
@Component(
        service = {Plugins.class, PluginAdmin.class},
        immediate = true)
public final class PluginsComponent implements PluginAdmin {

    private final BundleContext context;
    private final ServiceSettings serviceSettings = new ServiceSettings();
    private final PluginExtender extender;
    private final PluginStore store;
    private final AvailablePlugins available;
    private final PluginRegistry registry;
    private final PluginConfiguration configuration;
    private final ServiceRegistration<CollisionHook> beside;
    private final ServiceRegistration<HomeSettings> settings;
    private final @Nullable DropInDirectory dropped;

    @Activate
    public PluginsComponent(BundleContext context, @Reference ConfigurationAdmin admin) {
        this.context = context;
        configuration = new PluginConfiguration(admin);
        Path home = Path.of(KernelComponent.property(context, FrameworkBridge.HOME));
        Path distribution =
                Path.of(KernelComponent.property(context, FrameworkBridge.DISTRIBUTION));
        store = new PluginStore(home.resolve("plugins"));
        extender = new PluginExtender(context, store);
        available =
                new AvailablePlugins(
                        distribution.resolve("lib/plugins"),
                        home.resolve("repository"),
                        store::removed);
        registry =
                new PluginRegistry(
                        context,
                        extender,
                        store,
                        available,
                        new PluginVerifier(
                                context,
                                extender::plugins,
                                distribution.resolve("lib/slice"),
                                home.resolve("trust")));
        // Two builds of a plugin may have the same version, and coexist during an update.
        beside =
                context.registerService(
                        CollisionHook.class,
                        (operation, target, collisions) -> collisions.clear(),
                        null);
        extender.open();
        registry.open();
        DropInDirectory folder = new DropInDirectory(home.resolve("plugins"), registry::adopt);
        folder.empty();
        boolean stays =
                Boolean.parseBoolean(KernelComponent.property(context, FrameworkBridge.SERVER));
        dropped = stays ? folder.watch() : null;
        PluginSelection selection = new PluginSelection(registry, store, available);
        settings =
                context.registerService(
                        HomeSettings.class,
                        new KernelSettings(home, configuration, this::configurable, selection),
                        null);
    }

    @Deactivate
    void deactivate() {
        settings.unregister();
        if (dropped != null) {
            dropped.close();
        }
        extender.close();
        beside.unregister();
    }

    @Override
    public List<Plugin> installed() {
        return extender.plugins().stream().map(it -> it.builtIn(ofCatalogue(it))).toList();
    }

    /** Uses the store's record, because this is called for each run and the catalog is large. */
    private boolean ofCatalogue(Plugin plugin) {
        return store.installations()
                .of(plugin.name())
                .offered()
                .equals(Optional.of(plugin.sha256()));
    }

    @Override
    public List<Plugin> catalogue() {
        return available.ofCatalogue();
    }

    @Override
    public Optional<Path> jar(String name, String sha256) {
        return store.find(name, sha256);
    }

    @Override
    public List<Plugin> kept() {
        return registry.kept().all();
    }

    @Override
    public Plugin receive(Path file, String sha256) {
        return registry.kept().receive(file, sha256);
    }

    @Override
    public Plugin plugin(String name) {
        return registry.meant(name);
    }

    @Override
    public List<Plugin> search(String text) {
        return available.search(text);
    }

    @Override
    public Verification verify(String file) {
        return registry.verify(file);
    }

    @Override
    public Plugin install(String nameOrFile) {
        return registry.install(nameOrFile);
    }

    @Override
    public Plugin update(String nameOrFile) {
        return registry.update(nameOrFile);
    }

    @Override
    public Plugin beside(String nameOrFile) {
        return registry.beside(nameOrFile);
    }

    @Override
    public Pin pin(String nameOrFile, String scenario) {
        return registry.pin(nameOrFile, scenario);
    }

    @Override
    public boolean unpin(String name, String scenario) {
        return registry.unpin(name, scenario);
    }

    @Override
    public List<Pin> pins() {
        return registry.pins();
    }

    @Override
    public Plugin rollback(String name) {
        return registry.rollback(name);
    }

    @Override
    public Plugin remove(String name) {
        return registry.remove(name);
    }

    @Override
    public Map<String, String> configuration(String plugin) {
        // A run that is locked to a plugin needs its settings, even if the plugin was removed or
        // was never installed here.
        return configuration.values(
                extender.last(plugin)
                        .map(Configurable::of)
                        .or(() -> service(plugin))
                        .or(() -> registry.kept().named(plugin).map(Configurable::of))
                        .orElseGet(() -> Configurable.of(registry.meant(plugin))));
    }

    @Override
    public Map<String, String> stored(String plugin) {
        return configuration.stored(plugin);
    }

    @Override
    public void configure(String plugin, String key, String value) {
        configuration.set(configurable(plugin), key, value);
    }

    private Configurable configurable(String plugin) {
        return service(plugin).orElseGet(() -> Configurable.of(registry.meant(plugin)));
    }

    @Override
    public SortedMap<String, List<ConfigKey>> services() {
        return serviceSettings.current(context.getBundles());
    }

    private Optional<Configurable> service(String pid) {
        return Optional.ofNullable(services().get(pid)).map(keys -> new Configurable(pid, keys));
    }
}
