package io.runink.agent.task;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.run.QueuedRun;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskState;
import io.runink.api.task.TaskState.Pause;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes the runs that wait for files. One thread checks all of them, so a check changes nothing in
 * the Barn until a file exists. The thread is idle while no run waits for a file.
 */
public final class FileWaits implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FileWaits.class);

    /** Checking 1,000 patterns takes about 50 ms, which is one percent of this interval. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Barn barn;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("file-waits").unstarted(this::run);

    public FileWaits(Barn barn, InstantSource clock) {
        this.barn = barn;
        this.clock = clock;
    }

    public void start() {
        thread.start();
    }

    /** Follows the changes of the Barn. */
    public void follow(BarnRecord record) {
        if (record instanceof BarnRecord.Compacted
                || (record instanceof BarnRecord.TaskPut it && file(it.task()).isPresent())) {
            changed.release();
        }
    }

    private static Optional<String> file(TaskState task) {
        return Optional.ofNullable(task.pause())
                .filter(it -> it.kind() == Pause.Kind.FILE)
                .map(Pause::subject);
    }

    private void run() {
        try {
            while (true) {
                changed.drainPermits();
                if (check()) {
                    Thread.sleep(INTERVAL);
                } else {
                    changed.acquire();
                }
            }
        } catch (InterruptedException e) {
            // The agent is stopping.
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Checks the files of the runs that were submitted to this node. Returns whether any run waits.
     */
    boolean check() {
        try {
            BarnImage image = barn.image();
            boolean any = false;
            for (TaskState task : image.automation().tasks().values()) {
                Optional<String> file = file(task);
                QueuedRun queued =
                        file.isEmpty() ? null : image.automation().queue().get(task.run());
                any |= queued != null;
                if (queued != null
                        && image.standIn(queued.assignment().agent()).equals(barn.node())
                        && queued.notBefore().isAfter(clock.instant())
                        && Waits.exists(file.orElseThrow())) {
                    barn.submit(
                            new BarnCommand.ChangeTask(
                                    new TaskChange.Wake(task.run(), clock.instant())));
                }
            }
            return any;
        } catch (RuninkException e) {
            LOG.debug("awaited files will be checked again: {}", e.getMessage());
            return true;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
