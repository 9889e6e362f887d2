package io.runink.slice.plugin;

import aQute.bnd.annotation.spi.ServiceConsumer;
import io.runink.api.dag.PythonStep;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.StepTrait;
import io.runink.api.slice.Claim;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.spi.connector.Connector;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plugins of a slice. If the slice runs as a module, they form a separate module layer with one
 * class loader each; otherwise each gets a class path loader.
 */
@ServiceConsumer(value = Connector.class, resolution = "optional")
@ServiceConsumer(value = CheckFactory.class, resolution = "optional")
@ServiceConsumer(value = StepFactory.class, resolution = "optional")
public final class SlicePlugins {

    /** The step that is executed by an external program rather than a plugin. */
    public static final String COMMAND = "command";

    /** The steps that exchange rows with a program. */
    public static final Set<String> PROGRAMS = Set.of(COMMAND, PythonStep.NAME);

    private final Map<String, Provided<Connector>> connectors = new HashMap<>();
    private final Map<String, Provided<CheckFactory>> checks = new HashMap<>();
    private final Map<String, Provided<StepFactory>> steps = new HashMap<>();

    /**
     * A service and the plugin that provides it.
     *
     * @param service the service instance
     * @param plugin the bundle's name
     */
    public record Provided<T>(T service, String plugin) {}

    private @Nullable Path folder;

    private SlicePlugins() {}

    /** Loads every jar in a directory. */
    public static SlicePlugins load(Path folder) {
        SlicePlugins plugins = new SlicePlugins();
        plugins.folder = folder;
        try {
            if (!SlicePlugins.class.getModule().isNamed()) {
                return load(folder, jars(folder).stream().map(SlicePlugins::loader).toList());
            }
            plugins.loadLayer(folder);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw Failures.plugin("a plugin of the slice", e);
        }
        return plugins;
    }

    /**
     * Instantiates the plugins in a directory from their class loaders, each named after its
     * plugin.
     */
    public static SlicePlugins load(Path folder, List<ClassLoader> loaders) {
        SlicePlugins plugins = new SlicePlugins();
        plugins.folder = folder;
        try {
            loaders.forEach(plugins::loadClassPath);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw Failures.plugin("a plugin of the slice", e);
        }
        return plugins;
    }

    /** Creates an instance from existing services, for tests. */
    public static SlicePlugins of(
            List<Connector> connectors, List<CheckFactory> checks, List<StepFactory> steps) {
        SlicePlugins plugins = new SlicePlugins();
        steps.forEach(s -> plugins.steps.put(s.name(), new Provided<>(s, "test")));
        connectors.forEach(c -> plugins.connectors.put(c.scheme(), new Provided<>(c, "test")));
        checks.forEach(c -> plugins.checks.put(c.kind(), new Provided<>(c, "test")));
        return plugins;
    }

    /** Returns a copy with one additional connector. */
    public SlicePlugins with(Connector connector) {
        SlicePlugins plugins = new SlicePlugins();
        plugins.connectors.putAll(connectors);
        plugins.checks.putAll(checks);
        plugins.steps.putAll(steps);
        plugins.connectors.put(connector.scheme(), new Provided<>(connector, ""));
        return plugins;
    }

    /** Returns the directory of the jars, or empty if the plugins were not loaded from one. */
    public Optional<Path> folder() {
        return Optional.ofNullable(folder);
    }

    /** Returns the schemes that have a connector, in alphabetical order. */
    public SortedSet<String> schemes() {
        return new TreeSet<>(connectors.keySet());
    }

    /** Returns whether a kind of check is available. */
    public boolean checks(String kind) {
        return checks.containsKey(kind);
    }

    /** Returns whether a step is available. */
    public boolean does(String step) {
        return steps.containsKey(step);
    }

    private void loadLayer(Path folder) {
        ModuleFinder finder = ModuleFinder.of(jars(folder).toArray(Path[]::new));
        Set<String> names =
                finder.findAll().stream()
                        .map(found -> found.descriptor().name())
                        .collect(Collectors.toSet());
        ModuleLayer boot = ModuleLayer.boot();
        Configuration configuration =
                boot.configuration().resolve(finder, ModuleFinder.of(), names);
        ModuleLayer layer =
                boot.defineModulesWithManyLoaders(
                        configuration, SlicePlugins.class.getClassLoader());
        collect(ServiceLoader.load(layer, Connector.class), CONNECTOR_KEY, connectors::put);
        collect(ServiceLoader.load(layer, CheckFactory.class), CHECK_KEY, checks::put);
        collect(ServiceLoader.load(layer, StepFactory.class), STEP_KEY, steps::put);
    }

    private static final Function<Connector, String> CONNECTOR_KEY = Connector::scheme;
    private static final Function<CheckFactory, String> CHECK_KEY = CheckFactory::kind;
    private static final Function<StepFactory, String> STEP_KEY = StepFactory::name;

    private static <T> void collect(
            ServiceLoader<T> services,
            Function<T, String> key,
            BiConsumer<String, Provided<T>> into) {
        for (T service : services) {
            String plugin = service.getClass().getModule().getName();
            into.accept(key.apply(service), new Provided<>(service, plugin));
        }
    }

    /** The loader is not closed: its classes are needed until the slice ends. */
    private static ClassLoader loader(Path jar) {
        return new URLClassLoader(
                symbolicName(jar), new URL[] {url(jar)}, SlicePlugins.class.getClassLoader());
    }

    private void loadClassPath(ClassLoader loader) {
        String plugin = loader.getName();
        collectOwn(
                ServiceLoader.load(Connector.class, loader),
                loader,
                plugin,
                connectors,
                CONNECTOR_KEY);
        collectOwn(
                ServiceLoader.load(CheckFactory.class, loader), loader, plugin, checks, CHECK_KEY);
        collectOwn(ServiceLoader.load(StepFactory.class, loader), loader, plugin, steps, STEP_KEY);
    }

    /** Collects only the loader's own services; those of its parent belong to another plugin. */
    private static <T> void collectOwn(
            ServiceLoader<T> services,
            ClassLoader loader,
            String plugin,
            Map<String, Provided<T>> into,
            Function<T, String> key) {
        for (T service : services) {
            if (loader.equals(service.getClass().getClassLoader())) {
                into.put(key.apply(service), new Provided<>(service, plugin));
            }
        }
    }

    private static List<Path> jars(Path folder) {
        if (!Files.isDirectory(folder)) {
            // A slice that only masks or runs an external command needs no plugins.
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        } catch (IOException e) {
            throw Failures.input(folder.toString(), e);
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String symbolicName(Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            String name =
                    file.getManifest() == null
                            ? null
                            : file.getManifest()
                                    .getMainAttributes()
                                    .getValue("Bundle-SymbolicName");
            return name == null ? jar.getFileName().toString() : name.split(";", 2)[0].strip();
        } catch (IOException e) {
            throw Failures.input(jar.toString(), e);
        }
    }

    /** Returns the connector for a scheme. */
    public Provided<Connector> connector(String scheme) {
        Provided<Connector> found = connectors.get(scheme);
        if (found == null) {
            throw missing(
                    SliceError.CONNECTOR_MISSING,
                    "no plugin in the slice provides a connector for scheme '" + scheme + "'");
        }
        return found;
    }

    /** Returns the factory for a kind of check. */
    public CheckFactory check(String kind) {
        Provided<CheckFactory> found = checks.get(kind);
        if (found == null) {
            throw missing(
                    SliceError.CHECK_MISSING,
                    "no plugin in the slice provides a check of kind '" + kind + "'");
        }
        return found.service();
    }

    /** Returns the factory for a step. */
    public StepFactory step(String name) {
        Provided<StepFactory> found = steps.get(name);
        if (found == null) {
            throw missing(
                    SliceError.STEP_MISSING, "no plugin in the slice provides step '" + name + "'");
        }
        return found.service();
    }

    /** Returns whether a step may need scratch space, which is assumed if it has no annotation. */
    boolean spills(String name) {
        StepPlugin said = step(name).getClass().getAnnotation(StepPlugin.class);
        return said == null || said.spills();
    }

    /** Returns the traits that a step declares. */
    public List<StepTrait> traits(String name) {
        StepPlugin said = step(name).getClass().getAnnotation(StepPlugin.class);
        return said == null ? List.of() : List.of(said.traits());
    }

    private static RuninkException missing(SliceError error, String found) {
        return error.exception(found, "install the plugin, then run again");
    }

    /** Returns the settings that a claim has for a kind of check. */
    public Map<String, String> checkSettings(String kind, Claim claim) {
        return settings(checks.get(kind), claim);
    }

    /** Returns the settings that a claim has for a step. */
    public Map<String, String> stepSettings(String name, Claim claim) {
        return settings(steps.get(name), claim);
    }

    private static Map<String, String> settings(@Nullable Provided<?> found, Claim claim) {
        return found == null
                ? Map.of()
                : claim.configuration().getOrDefault(found.plugin(), Map.of());
    }
}
