package io.runink.refresh.rerun;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeLink;
import io.runink.api.notice.Notice;
import io.runink.refresh.state.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Raises and closes the alerts that follow from the states of datasets, on a cluster's leader. */
public final class StateMonitor implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(StateMonitor.class);

    /** The time that the user who replayed rows has to refresh what depends on them. */
    private static final Duration GRACE = Duration.ofMinutes(15);

    /**
     * The pause between checks as a multiple of their duration, which limits them to 5% of a CPU.
     */
    private static final int PAUSE_FACTOR = 20;

    /** A burst of changes causes one check. */
    private static final Duration PAUSE_MIN = Duration.ofSeconds(2);

    /**
     * The first check is slow because it fills the caches. This is also the interval without
     * changes.
     */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    private final Supplier<Barn> platformBarn;
    private final Supplier<NodeLink> link;
    private final StateReader reader;

    /** When to raise alerts, by their kind and deployment. Further events do not postpone this. */
    private final Map<String, Instant> due = new HashMap<>();

    private final Set<String> raised = new HashSet<>();

    public StateMonitor(Supplier<Barn> platformBarn, Supplier<NodeLink> link, StateReader reader) {
        this.platformBarn = platformBarn;
        this.link = link;
        this.reader = reader;
    }

    /** Checks until the thread is interrupted. */
    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PAUSE_MIN);
                try {
                    watch(platformBarn.get());
                } catch (RuntimeException e) {
                    LOG.warn("the states of datasets will be checked again: {}", e.toString());
                    Thread.sleep(PAUSE_MAX);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs one check, and waits for a reason to run the next. */
    private void watch(Barn barn) throws InterruptedException {
        if (!barn.alone() && !(link.get().leads() && barn.upgraded())) {
            return;
        }
        BarnImage image = barn.image();
        Semaphore changed = new Semaphore(0);
        try (Barn.Watch _ =
                barn.watch(
                        image.revision(),
                        it -> changed.release(StateReader.affectedBy(it.record()) ? 1 : 0))) {
            Instant start = Instant.now();
            if (!image.automation().deployments().isEmpty()) {
                check(barn, start);
            } else {
                reader.importHistory();
            }
            Duration pause = Duration.between(start, Instant.now()).multipliedBy(PAUSE_FACTOR);
            Thread.sleep(pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX);
            boolean _ = changed.tryAcquire(PAUSE_MAX.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private void check(Barn barn, Instant now) {
        StateAlerts alerts = new StateAlerts(reader.read(), now);
        alerts.resolved().forEach(it -> barn.submit(new BarnCommand.RaiseNotice(it.resolve())));
        List<Notice> problems = alerts.problems();
        due.keySet()
                .retainAll(
                        problems.stream().map(StateMonitor::subject).collect(Collectors.toSet()));
        raised.retainAll(problems.stream().map(Notice::key).collect(Collectors.toSet()));
        for (Notice alert : problems) {
            Instant at =
                    due.computeIfAbsent(
                            subject(alert),
                            _ -> alert.kind() == Notice.Kind.OUTDATED ? now.plus(GRACE) : now);
            if (!now.isBefore(at) && !raised.contains(alert.key())) {
                barn.submit(new BarnCommand.RaiseNotice(alert));
                raised.add(alert.key());
            }
        }
    }

    private static String subject(Notice alert) {
        return alert.kind() + "/" + alert.herd() + "/" + alert.about();
    }
}
