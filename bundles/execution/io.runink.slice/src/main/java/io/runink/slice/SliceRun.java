package io.runink.slice;

import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.assembly.Pipeline;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.digest.DigestedFiles;
import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.SliceWork;
import io.runink.slice.sink.RemoteSink;
import io.runink.slice.sink.Sink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Moves all rows through a slice, without deadlock and in a deterministic order.
 *
 * <p>Edges between slices are bounded, so a slow consumer blocks its producers (back-pressure). If
 * every slice read each inlet to its end before starting the next, slices could wait for each other
 * in a cycle. Inlets are therefore read sequentially, in source order, only if all sources of one
 * inlet precede those of the next. Inlets with overlapping sources are read concurrently, as are
 * rejections. Across the DAG, a full edge then waits only for sources that precede all of its own,
 * and none of those waits for it, so the wait-for graph has no cycle.
 */
final class SliceRun implements SliceWork {

    /** An inlet whose descriptors are shut down ends at once, unless it waits for a server. */
    private static final Duration INLETS_END_MAX = Duration.ofSeconds(10);

    private final Pipeline pipeline;
    private final List<Thread> threads = new ArrayList<>();
    private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();

    SliceRun(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    /**
     * The outcome of an inlet's thread.
     *
     * @param rows whether the inlet carried rows rather than rejections
     * @param failure the failure, or null
     */
    private record End(boolean rows, @Nullable Throwable failure) {}

    /** Processes all rows and throws the first failure. */
    @Override
    public void run() throws IOException {
        boolean done = false;
        try {
            bring();
            done = true;
        } finally {
            if (!done) {
                pipeline.inlets().forEach(Inlet::cancel);
            }
        }
    }

    private void bring() throws IOException {
        Deque<List<Inlet>> groups = groups(pipeline.inlets());
        int running = 0;
        int bringing = 0;
        for (Inlet inlet : pipeline.inlets()) {
            if (inlet.sources().isEmpty()) {
                start(inlet);
                running++;
            }
        }
        while (running > 0 || !groups.isEmpty()) {
            if (bringing == 0 && !groups.isEmpty()) {
                List<Inlet> group = groups.removeFirst();
                group.forEach(this::start);
                bringing = group.size();
                running += bringing;
            }
            End end = ended();
            if (end.failure() != null) {
                throw Failures.rethrown(end.failure());
            }
            running--;
            bringing -= end.rows() ? 1 : 0;
        }
    }

    private void start(Inlet inlet) {
        boolean rows = !inlet.sources().isEmpty();
        threads.add(
                Thread.ofPlatform()
                        .name("runink-inlet")
                        .daemon()
                        .start(() -> {
                            try {
                                inlet.run();
                                ends.add(new End(rows, null));
                            } catch (Throwable thrown) {
                                // Pass any failure to the waiting thread.
                                ends.add(new End(rows, thrown));
                            }
                        }));
    }

    /**
     * Closes the writers that a failure has left open. Their locks would block the agent's abort.
     */
    void closeWriters() {
        try {
            for (Thread thread : threads) {
                // Writers are not thread-safe.
                if (!thread.join(INLETS_END_MAX)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        for (Sink sink : pipeline.sinks().values()) {
            if (sink instanceof RemoteSink remote) {
                remote.closeUnprepared();
            }
        }
    }

    private End ended() throws IOException {
        try {
            return ends.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Stops waiting for rows because the agent canceled the run. */
    @Override
    public void cancel() {
        ends.add(new End(true, new CancellationException()));
    }

    /** Groups the row inlets. Groups are read in order, the inlets within a group concurrently. */
    static Deque<List<Inlet>> groups(List<Inlet> inlets) {
        List<Inlet> rows =
                inlets.stream()
                        .filter(it -> !it.sources().isEmpty())
                        .sorted(Comparator.comparing(it -> Collections.min(it.sources())))
                        .toList();
        Deque<List<Inlet>> groups = new ArrayDeque<>();
        int last = -1;
        for (Inlet inlet : rows) {
            if (Collections.min(inlet.sources()) > last) {
                groups.addLast(new ArrayList<>());
            }
            groups.getLast().add(inlet);
            last = Math.max(last, Collections.max(inlet.sources()));
        }
        return groups;
    }

    /** Returns the current statistics of every node. */
    @Override
    public List<Figures> figures() {
        return pipeline.counters().values().stream().map(Counters::figures).toList();
    }

    /** Returns the current violation count of each rule. */
    @Override
    public List<RuleFigures> broken() {
        return pipeline.report().rules();
    }

    @Override
    public List<SliceMessage.Recognized> recognized() {
        return pipeline.report().recognized();
    }

    /** Makes the outputs durable and reports what was written. */
    @Override
    public Prepared prepare() {
        List<Written> written = new ArrayList<>();
        for (Map.Entry<String, Sink> sink : pipeline.sinks().entrySet()) {
            Counters counters = pipeline.counters().get(sink.getKey());
            written.add(sink.getValue().prepare(counters == null ? 0 : counters.written()));
        }
        SortedMap<String, Long> byRule = new TreeMap<>();
        for (Rejector rejector : pipeline.rejectors()) {
            rejector.byRule().forEach((rule, count) -> byRule.merge(rule, count, Long::sum));
        }
        SortedMap<String, String> bookmarks = new TreeMap<>();
        pipeline.inlets().forEach(inlet -> bookmarks.putAll(inlet.bookmarks()));
        QualityReport report = pipeline.report();
        return new Prepared(
                figures(),
                written,
                byRule,
                report.rules(),
                report.holds(),
                report.warnings(),
                report.ruleTimes(),
                report.refused(),
                bookmarks,
                pipeline.inputs().stream().map(DigestedFiles::input).toList(),
                pipeline.totals().of(pipeline.counters().values()));
    }

    @Override
    public void commit(long token) throws IOException {
        for (Sink sink : pipeline.sinks().values()) {
            sink.commit(token);
        }
    }

    @Override
    public Committed committed() {
        return Sink.committed(pipeline.sinks());
    }

    @Override
    public void abort() {
        pipeline.sinks().values().forEach(Sink::abort);
    }

    @Override
    public void leave() throws IOException {
        for (Sink sink : pipeline.sinks().values()) {
            sink.leave();
        }
    }
}
