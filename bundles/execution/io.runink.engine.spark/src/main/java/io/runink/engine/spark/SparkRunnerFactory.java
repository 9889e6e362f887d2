package io.runink.engine.spark;

import io.runink.spi.engine.NodeAddress;
import io.runink.spi.engine.Runner;
import io.runink.spi.engine.RunnerFactory;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.io.Reader;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.spark.sql.SparkSession;

/** Connects to a Spark cluster, using the settings in its {@code conf/spark-defaults.conf}. */
public final class SparkRunnerFactory implements RunnerFactory {

    private static final String DEFAULTS = "conf/spark-defaults.conf";

    /** The address at which executors reach this node. By default, Spark also binds to it. */
    private static final String DRIVER_HOST = "spark.driver.host";

    /**
     * The thresholds of slices: C2 then compiles per-row code but not per-batch code. Spark appends
     * the cluster's own options, which therefore take precedence.
     */
    private static final String COMPILER_OPTIONS =
            "-XX:Tier4InvocationThreshold=50000 -XX:Tier4CompileThreshold=150000"
                    + " -XX:Tier4BackEdgeThreshold=400000";

    /** Creates the factory; called by {@code ServiceLoader}. */
    public SparkRunnerFactory() {}

    @Override
    public String scheme() {
        return "spark";
    }

    @Override
    public boolean supports(String scheme) {
        return List.of("spark", "yarn", "k8s").contains(scheme);
    }

    @Override
    public Runner open(String uri, String home, String name) throws IOException {
        SparkSession.Builder builder = SparkSession.builder().config("spark.ui.enabled", "false");
        Properties defaults = defaults(Path.of(home));
        // By default, Spark resolves the host name, which may be on another network. If there are
        // several masters, use the route to the first.
        NodeAddress.towards(uri.replaceFirst("^.*://", "").split(",", 2)[0])
                .ifPresent(it -> defaults.putIfAbsent(DRIVER_HOST, it));
        // The fallback would let a connection proceed without encryption.
        defaults.putIfAbsent("spark.network.crypto.saslFallback", "false");
        defaults.merge(
                "spark.executor.defaultJavaOptions",
                COMPILER_OPTIONS,
                (set, ours) -> ours + " " + set);
        defaults.stringPropertyNames()
                .forEach(it -> builder.config(it, defaults.getProperty(it).strip()));
        try {
            return new SparkRunner(
                    builder.master(uri.startsWith("yarn:") ? "yarn" : uri)
                            .appName("runink " + name)
                            .config(
                                    "spark.jars",
                                    jar(SparkRunner.class) + "," + jar(TaskRuntime.class))
                            // Adaptive execution would coalesce small parts, but each needs a task.
                            .config("spark.sql.adaptive.enabled", "false")
                            .getOrCreate());
        } catch (Exception e) {
            throw SparkRunner.failure(e);
        }
    }

    /** Reads the default settings, as 'spark-submit' does. */
    private static Properties defaults(Path home) throws IOException {
        Properties defaults = new Properties();
        Path file = home.resolve(DEFAULTS);
        if (Files.isReadable(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                defaults.load(reader);
            }
        }
        return defaults;
    }

    private static Path jar(Class<?> type) throws IOException {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot locate the file of a class", e);
        }
    }
}
