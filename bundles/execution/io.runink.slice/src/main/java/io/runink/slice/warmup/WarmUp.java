package io.runink.slice.warmup;

import io.runink.slice.error.Failures;
import io.runink.slice.plugin.SlicePlugins;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Warms up the JVM until a claim arrives. It runs synthetic rows through a small built-in pipeline,
 * so that the code is loaded and compiled.
 */
public final class WarmUp {

    /**
     * A claim's first rows took 138 ms without a warm-up and 2 ms after three runs. More runs did
     * not help.
     */
    private static final int TIMES = 3;

    /**
     * A filter condition. Loading and parsing the first one takes 40 ms, a claim's largest cost.
     */
    public static final String CONDITION = "amount * 2 > 1.5 && id.size() < 9";

    /** The most common kind of condition, which is evaluated on whole columns. */
    private static final String COMPARISON = "kind == 'new'";

    private final SlicePlugins plugins;
    private final ClaimedSlice slice;
    private volatile boolean stopped;
    private volatile @Nullable DryRun running;

    /**
     * Creates a warm-up.
     *
     * @param plugins the slice's plugins
     */
    public WarmUp(SlicePlugins plugins, ClaimedSlice slice) {
        this.plugins = plugins.with(new StubConnector(WarmUpDag.rows(typed(plugins))));
        this.slice = slice;
    }

    /** Runs the warm-up and returns whether it finished without being stopped. */
    public boolean run() {
        try {
            runEachScheme();
        } catch (IOException | RuntimeException e) {
            // The real run will hit the same failure and can report it to the agent.
            if (!stopped) {
                Failures.log("the warm-up failed", e);
            }
        }
        return !stopped;
    }

    /** Stops the warm-up immediately because a claim has arrived. */
    public void stop() {
        stopped = true;
        DryRun now = running;
        if (now != null) {
            now.stop();
        }
    }

    private void runEachScheme() throws IOException {
        List<String> schemes = new ArrayList<>(plugins.schemes());

        // A slice that only reads or writes may never evaluate an expression.
        boolean expresses = plugins.does(WarmUpDag.FILTER) || plugins.checks("cel");
        for (int i = 0; i < TIMES && !stopped; i++) {
            String condition = i == 0 ? CONDITION : COMPARISON;
            run(schemes.get(i % schemes.size()), expresses ? condition : "");
        }
    }

    private byte[] run(WarmUpDag pipeline, Map<String, byte[]> inputs) throws IOException {
        DryRun run = new DryRun(pipeline, plugins, slice);
        running = run;
        if (stopped) {
            run.stop();
        }
        return run.run(inputs);
    }

    /** Returns whether the slice has the type check, as every slice that validates rows does. */
    static boolean typed(SlicePlugins plugins) {
        return plugins.checks("type");
    }

    /**
     * Writes rows in one format and reads them back.
     *
     * @param scheme the format's scheme
     * @param when the condition that selects the rows to write, or empty for all
     */
    public void run(String scheme, String when) throws IOException {
        byte[] written = written(scheme, when);
        run(WarmUpDag.read(scheme, plugins), Map.of("source", written));
    }

    /** Returns the bytes that a sink writes for the warm-up rows in one format. */
    public byte[] written(String scheme, String when) throws IOException {
        return run(WarmUpDag.written(scheme, when, plugins), Map.of());
    }
}
