package io.runink.agent.report;

import io.runink.api.run.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the stages of a run. Not thread-safe. */
public final class StageTimer {

    private final List<RunReport.Stage> ended = new ArrayList<>();
    private long since = System.nanoTime();

    /** Creates a timer whose first stage was measured elsewhere. */
    public StageTimer(String name, Duration took) {
        add(name, took.toNanos());
    }

    /** Ends the current stage and starts the next. */
    public void ended(String name) {
        long now = System.nanoTime();
        add(name, now - since);
        since = now;
    }

    private void add(String name, long nanos) {
        ended.add(new RunReport.Stage(name, Math.max(0, nanos / 1000)));
    }

    public List<RunReport.Stage> all() {
        return List.copyOf(ended);
    }
}
