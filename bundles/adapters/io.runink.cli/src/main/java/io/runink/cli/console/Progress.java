package io.runink.cli.console;

import io.runink.api.run.RunProgress;
import io.runink.api.run.WaitReason;
import io.runink.service.ProgressListener;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports progress on {@code err}. On a terminal it overwrites one line; otherwise it prints a new
 * line every few seconds. Closing it clears the line.
 */
public final class Progress implements ProgressListener {

    /** The update interval on a terminal: visibly smooth, at negligible cost. */
    private static final long TERMINAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The update interval elsewhere: long enough not to flood a log. */
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final String CLEAR = "\r\u001b[K";

    private final Console console;
    private final LongSupplier nanos;
    private final long start;
    private long last;
    private boolean shown;
    private @Nullable WaitReason waited;

    public Progress(Console console) {
        this(console, System::nanoTime);
    }

    Progress(Console console, LongSupplier nanos) {
        this.console = console;
        this.nanos = nanos;
        this.start = nanos.getAsLong();
        this.last = start;
    }

    @Override
    public void starting(String work) {
        console.started().accept(work);
    }

    @Override
    public synchronized void waits(WaitReason reason) {
        // Even a run that is placed immediately waits briefly; do not report that.
        boolean news = reason.cause() != WaitReason.Cause.NONE && !reason.equals(waited);
        if (news && (waited == null || due())) {
            waited = reason;
            say("waiting: " + reason.text());
        }
    }

    @Override
    public synchronized void progress(RunProgress progress) {
        if (!due()) {
            return;
        }
        RunProgress.PartCount parts = progress.parts();
        if (parts != null && progress.read() == 0) {
            String count = ": " + parts.finished() + " of " + parts.total() + " parts finished";
            say("running the task" + (parts.total() == 0 ? "" : count));
            return;
        }
        NumberFormatter numbers = console.numbers();
        String total = "";
        if (progress.bytesTotal() > 0) {
            // Compressed or growing sources may exceed their reported size.
            long percent = Math.min(100, progress.bytesRead() * 100 / progress.bytesTotal());
            total = ", " + percent + " % of the input";
        }
        say(
                "read "
                        + numbers.count(progress.read())
                        + ", written "
                        + numbers.count(progress.written())
                        + ", quarantined "
                        + numbers.count(progress.quarantined())
                        + total
                        + rate(progress.read()));
    }

    /** Reports how many of the total rows have been generated. */
    public synchronized void rows(long done, long total) {
        if (due()) {
            NumberFormatter numbers = console.numbers();
            say(numbers.count(done) + " of " + numbers.count(total, "row") + rate(done));
        }
    }

    private String rate(long rows) {
        long millis = TimeUnit.NANOSECONDS.toMillis(last - start);
        return millis == 0 ? "" : ", " + console.numbers().count(rows * 1000 / millis) + " rows/s";
    }

    private boolean due() {
        long now = nanos.getAsLong();
        if (now - last < (console.terminal() ? TERMINAL_NANOS : LOG_NANOS)) {
            return false;
        }
        last = now;
        return true;
    }

    private void say(String text) {
        if (console.terminal()) {
            console.err().control(CLEAR);
            console.err().print(text);
            console.err().flush();
            shown = true;
        } else {
            console.err().println(text);
        }
    }

    @Override
    public synchronized void close() {
        if (shown) {
            console.err().control(CLEAR);
            console.err().flush();
            shown = false;
        }
    }
}
