package io.runink.agent.slice;

import io.runink.api.plan.MemoryLayout;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.ExpectedInput;
import io.runink.spi.isolation.LaunchSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The Java command line of a slice. A sandboxed JVM cannot see its cgroup and would size itself for
 * the host, so the heap size, stack size and CPU count are always specified.
 */
final class SliceJvm {

    /** The path of the JDK inside a slice. */
    private static final String JDK = "/runink/jdk";

    /** The path of the runtime modules inside a slice. */
    private static final String LIB = "/runink/lib";

    /** The path of the plugins inside a slice. */
    private static final String PLUGINS = "/runink/plugins";

    /** The path, inside a slice, of the AOT cache that {@code train-slices} created. */
    static final String CACHE = "/runink/slice.aot";

    /** The path, in the command, of the temporary directory of a slice without a sandbox. */
    static final String TEMPORARY = "/runink/tmp";

    private SliceJvm() {}

    /** The expected duration of a slice's work, estimated from the run's input size. */
    enum Pace {
        /**
         * C1 only, which is faster until C2 has warmed up: 10% faster for 37 MB of input, and equal
         * for 75 MB.
         */
        QUICK,
        /**
         * C2 with profiles from this run. The cached profiles cover only a few rows; with them,
         * most methods stay at C1, and 1.2 GB took 1.4 times as long. Training until C2 had
         * compiled everything gained at most 10% on the first million rows and lost 20% on the
         * next.
         */
        LONG;

        private static final long QUICK_BYTES_MAX = 72L << 20;

        /** Sorting and hashing gain from C2 on a quarter of the input that parsing does. */
        private static final String GATHER = "io.runink.step.gather";

        static Pace of(SlicePlan slice, long inputBytes) {
            long limit = slice.plugins().contains(GATHER) ? QUICK_BYTES_MAX / 4 : QUICK_BYTES_MAX;
            return inputBytes != ExpectedInput.UNKNOWN && inputBytes < limit ? QUICK : LONG;
        }
    }

    /**
     * Returns the command line, with paths inside the sandbox.
     *
     * @param plugins the names of the slice's plugins
     * @param cached whether {@link #CACHE} is bound; the JVM ignores an incompatible cache
     * @param temporary whether {@link #TEMPORARY} is bound
     */
    static List<String> of(
            Resources resources,
            List<String> plugins,
            Pace pace,
            boolean cached,
            boolean temporary) {
        long mebibyte = 1024 * 1024;
        // Of 256 MiB: heap 96, Arrow 48 (the runtime's limit); the rest for unique keys etc.
        long heap = Math.max(32, MemoryLayout.of(resources, plugins).jvmBytes() / mebibyte * 3 / 8);
        List<String> command = new ArrayList<>();
        command.add(JDK + "/bin/java");
        command.add("-XX:+UseSerialGC");
        command.addAll(compilerOptions(pace, cached));
        if (temporary) {
            command.add("-Djava.io.tmpdir=" + TEMPORARY);
        }
        command.addAll(
                List.of(
                        // A fixed heap size keeps memory use independent of running time.
                        "-Xms" + heap + "m",
                        "-Xmx" + heap + "m",
                        // A quarter of this saves a parked slice 10 MiB, but takes a third longer
                        // for 80,000 rows. All of it becomes resident, so it grows slowly.
                        "-Xmn" + Math.min(heap / 3, Math.max(32, heap / 6)) + "m",
                        "-Xss1m",
                        "-XX:MaxDirectMemorySize=16m",
                        "-XX:MaxMetaspaceSize=64m",
                        "-XX:ReservedCodeCacheSize=32m",
                        // Compiler threads leave 70 MiB in glibc's arenas. With a warm heap and a
                        // million unique keys, that exceeded the slice's limit.
                        "-XX:TrimNativeHeapInterval=1000",
                        "-XX:ActiveProcessorCount=" + Math.max(1, resources.cpuMillis() / 1000),
                        "-XX:-UsePerfData",
                        "-XX:+DisableAttachMechanism",
                        "-XX:-CreateCoredumpOnCrash",
                        "-XX:ErrorFile=/tmp/hs_err.log",
                        "-XX:+ExitOnOutOfMemoryError",
                        "--add-opens=java.base/java.nio=io.runink.arrow",
                        "--add-opens=java.base/java.io=io.runink.posix",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=io.runink.posix,io.runink.arrow,io.runink.duckdb",
                        "-Darrow.allocation.manager.type=Unsafe",
                        // Slices do not log; errors are sent over the control channel.
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Drunink.plugins=" + PLUGINS,
                        // A reused slice must not connect to an address that an earlier run
                        // resolved.
                        "-Dsun.net.inetaddr.ttl=0",
                        // For plugins; the runtime itself does not use these modules.
                        "--add-modules=io.runink.cel,io.runink.spill,io.runink.duckdb,"
                                + "io.runink.relational,java.net.http,java.sql,jdk.net",
                        "-p",
                        LIB,
                        "-m",
                        "io.runink.slice/io.runink.slice.SliceMain"));
        return List.copyOf(command);
    }

    private static List<String> compilerOptions(Pace pace, boolean cached) {
        List<String> options = new ArrayList<>();
        // By default, C1 takes half of a small run's CPU time, mostly for setup code that never
        // runs again. These are four times the defaults; loops are compiled as early as before.
        options.add("-XX:Tier3InvocationThreshold=800");
        options.add("-XX:Tier3MinInvocationThreshold=400");
        options.add("-XX:Tier3CompileThreshold=8000");
        if (pace == Pace.QUICK) {
            options.add("-XX:TieredStopAtLevel=1");
            // Otherwise, a class is generated for each member accessed by reflection. Long runs
            // gain from that class, because Arrow creates each view of a buffer by reflection.
            options.add("-Djdk.reflect.useNativeAccessorOnly=true");
        } else {
            // Ten times the defaults, so that C2 compiles per-row code but not per-batch code.
            // Cold slices then used 10 to 20% less CPU time for five million rows.
            options.add("-XX:Tier4InvocationThreshold=50000");
            options.add("-XX:Tier4CompileThreshold=150000");
            options.add("-XX:Tier4BackEdgeThreshold=400000");
        }
        if (cached) {
            options.add("-XX:AOTCache=" + CACHE);
            // Replay compiles what the training ran, whether or not this slice needs it.
            options.add("-XX:+UnlockDiagnosticVMOptions");
            options.add("-XX:-AOTReplayTraining");
        }
        return options;
    }

    /** Returns the bind mounts that the command needs: Java, the runtime and the plugin jars. */
    static List<LaunchSpec.Bind> binds(Path java, Path lib, List<Path> plugins) {
        List<LaunchSpec.Bind> binds = new ArrayList<>();
        binds.add(new LaunchSpec.Bind(java, JDK));
        binds.add(new LaunchSpec.Bind(lib, LIB));
        for (Path plugin : plugins) {
            binds.add(new LaunchSpec.Bind(plugin, PLUGINS + "/" + plugin.getFileName()));
        }
        return List.copyOf(binds);
    }

    /**
     * Returns the binds for a level without a mount namespace, where a bind only substitutes a path
     * in the command. The command names the plugin directory, so that is bound as a whole.
     */
    static List<LaunchSpec.Bind> bareBinds(Path java, Path lib, Path plugins) {
        return List.of(
                new LaunchSpec.Bind(java, JDK),
                new LaunchSpec.Bind(lib, LIB),
                new LaunchSpec.Bind(plugins, PLUGINS));
    }
}
