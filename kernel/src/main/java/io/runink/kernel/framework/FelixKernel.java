package io.runink.kernel.framework;

import io.runink.kernel.bridge.FrameworkBridge;
import io.runink.kernel.error.KernelError;
import io.runink.kernel.home.Home;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.connect.ConnectFrameworkFactory;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.util.tracker.ServiceTracker;

/** A running framework that contains the distribution's bundles. */
public final class FelixKernel implements AutoCloseable {

    /**
     * Services appear within a second on an idle machine, but commands must not fail under load.
     */
    private static final long SERVICE_SECONDS_MAX = 30;

    /** The Barn closes within a second. Anything slower is ended by the process's exit. */
    private static final long STOP_SECONDS_MAX = 10;

    /** The lifetime of the process. */
    public enum Stay {
        /** One command. */
        COMMAND,
        /** A few minutes after the last command. */
        WARM,
        /** Until it is stopped. */
        SERVER
    }

    private final Framework framework;
    private final List<String> failures = new ArrayList<>();

    private FelixKernel(Framework framework) {
        this.framework = framework;
    }

    /** Starts a framework. The caller holds the home's lock. */
    public static FelixKernel boot(Home home, Distribution distribution, Stay stay) {
        return boot(home, distribution, stay, Map.of());
    }

    /**
     * Starts a framework. The caller holds the home's lock.
     *
     * @param more additional framework properties
     */
    public static FelixKernel boot(
            Home home, Distribution distribution, Stay stay, Map<String, String> more) {
        List<Distribution.Part> parts = distribution.parts();
        ConnectFrameworkFactory factory =
                ServiceLoader.load(ConnectFrameworkFactory.class)
                        .findFirst()
                        .orElseThrow(() ->
                                KernelError.DISTRIBUTION.exception(
                                        "lib/kernel contains no OSGi framework",
                                        "reinstall Runink"));
        Map<String, String> settings = settings(home, distribution, stay);
        settings.putAll(more);
        Framework framework = factory.newFramework(settings, new ClassPathBundles(parts));
        FelixKernel kernel = new FelixKernel(framework);
        try {
            framework.init();
            kernel.install(parts);
            // Starting a bundle would resolve it alone, and examine its dependencies again.
            framework.adapt(FrameworkWiring.class).resolveBundles(null);
            framework.start();
        } catch (BundleException e) {
            throw new IllegalStateException("cannot start the framework", e);
        }
        return kernel;
    }

    private static Map<String, String> settings(Home home, Distribution distribution, Stay stay) {
        Map<String, String> settings = new HashMap<>();
        settings.put(Constants.FRAMEWORK_STORAGE, home.cache().toString());
        // Bundles are installed by reference, so the cache is cheap to rebuild. Cleaning it also
        // removes anything that a crash left half-written.
        settings.put(
                Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        settings.put(
                Constants.FRAMEWORK_BEGINNING_STARTLEVEL,
                Integer.toString(Distribution.LEVEL_LAST));
        settings.put("felix.log.level", "1");
        // The resolver's tasks are too small to gain from threads.
        settings.put("felix.resolver.parallelism", "1");
        settings.put("felix.cm.dir", home.config().toString());
        settings.put("org.ops4j.pax.logging.DefaultServiceLog.level", "WARN");
        settings.put(FrameworkBridge.HOME, home.path().toString());
        settings.put(FrameworkBridge.LASTING, home.lasting().toString());
        settings.put(FrameworkBridge.DISTRIBUTION, distribution.root().toString());
        settings.put(FrameworkBridge.SERVER, Boolean.toString(stay == Stay.SERVER));
        settings.put(FrameworkBridge.WARM, Boolean.toString(stay == Stay.WARM));
        return settings;
    }

    private void install(List<Distribution.Part> parts) {
        BundleContext context = framework.getBundleContext();
        FrameworkStartLevel levels = framework.adapt(FrameworkStartLevel.class);
        int forPlugins = levels.getInitialBundleStartLevel();
        for (Distribution.Part part : parts) {
            try {
                // Changing the level of an installed bundle would write its file again.
                levels.setInitialBundleStartLevel(part.level());
                Bundle bundle = context.installBundle(part.location());
                boolean fragment = bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
                if (!fragment) {
                    bundle.start(Bundle.START_ACTIVATION_POLICY);
                }
            } catch (BundleException e) {
                failures.add(part.jar().getFileName() + ": " + e.getMessage());
            }
        }
        levels.setInitialBundleStartLevel(forPlugins);
    }

    /**
     * Executes a command or a console session, once its service is registered.
     *
     * @param bridge {@link FrameworkBridge#COMMAND} or {@link FrameworkBridge#SHELL}
     * @param call the parameters, keyed by the constants of {@link FrameworkBridge}
     * @return the exit status
     */
    public int call(String bridge, Map<String, Object> call) {
        // The bridges are registered with the types that FrameworkBridge documents.
        @SuppressWarnings("unchecked")
        ToIntFunction<Map<String, Object>> function =
                open(bridge, ToIntFunction.class, SERVICE_SECONDS_MAX);
        return function.applyAsInt(call);
    }

    /** Provides a service that no bundle of the distribution does. */
    public <T> void register(Class<T> type, T service) {
        framework.getBundleContext().registerService(type, service, null);
    }

    private <T> T open(String bridge, Class<T> type, long seconds) {
        BundleContext context = framework.getBundleContext();
        ServiceTracker<T, T> tracker;
        try {
            String filter =
                    "(&("
                            + Constants.OBJECTCLASS
                            + "="
                            + type.getName()
                            + ")("
                            + FrameworkBridge.PROPERTY
                            + "="
                            + bridge
                            + "))";
            tracker = new ServiceTracker<>(context, FrameworkUtil.createFilter(filter), null);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        tracker.open();
        try {
            T service = tracker.waitForService(TimeUnit.SECONDS.toMillis(seconds));
            if (service != null) {
                return service;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            tracker.close();
        }
        throw KernelError.SERVICES.exception(
                "the kernel's service '"
                        + bridge
                        + "' did not appear within "
                        + seconds
                        + " s ("
                        + String.join("; ", diagnosis())
                        + ")",
                "report this with the files in the home's 'logs' directory");
    }

    /** Lists the bundles and components that did not start, with the reasons. */
    private List<String> diagnosis() {
        List<String> missing = new ArrayList<>(failures);
        for (Bundle bundle : framework.getBundleContext().getBundles()) {
            boolean fragment = bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
            if (bundle.getState() != Bundle.ACTIVE
                    && bundle.getState() != Bundle.STARTING
                    && !fragment) {
                missing.add(bundle.getSymbolicName() + ": " + reason(bundle));
            }
        }
        try {
            var references =
                    framework
                            .getBundleContext()
                            .getServiceReferences(
                                    Supplier.class.getName(),
                                    "("
                                            + FrameworkBridge.PROPERTY
                                            + "="
                                            + FrameworkBridge.DIAGNOSIS
                                            + ")");
            if (references != null) {
                for (var reference : references) {
                    Object service = framework.getBundleContext().getService(reference);
                    if (service instanceof Supplier<?> it && it.get() instanceof List<?> lines) {
                        lines.forEach(line -> missing.add(String.valueOf(line)));
                    }
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        return missing;
    }

    /** Returns why a bundle is not started, by trying to start it again. */
    private static String reason(Bundle bundle) {
        try {
            bundle.start(Bundle.START_ACTIVATION_POLICY);
            return "not started in time";
        } catch (BundleException e) {
            return String.valueOf(e.getMessage()).replace('\n', ' ');
        }
    }

    /** Stops the framework, with a timeout. */
    @Override
    public void close() {
        try {
            framework.stop();
            framework.waitForStop(TimeUnit.SECONDS.toMillis(STOP_SECONDS_MAX));
        } catch (BundleException e) {
            throw new IllegalStateException("cannot stop the framework", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
