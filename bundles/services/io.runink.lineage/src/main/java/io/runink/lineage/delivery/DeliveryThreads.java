package io.runink.lineage.delivery;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.lineage.file.EventFiles;
import io.runink.lineage.file.LineageError;
import io.runink.support.home.HomeStore;
import io.runink.support.home.HomeStore.Duty;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one delivery thread per catalog receiver in the Barn, so that no catalog delays another.
 * Once lineage is replicated, the leader delivers that of all nodes.
 */
final class DeliveryThreads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryThreads.class);

    /** Interval between full scans, which are needed because deletions are not reported. */
    private static final Duration LOOK = Duration.ofHours(1);

    /** Delay for batching, because a run writes several events in quick succession. */
    private static final Duration TOGETHER = Duration.ofMillis(100);

    private static final Duration AGAIN = Duration.ofMinutes(1);

    /** Interval at which a cluster node checks whether it should deliver. */
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Time for other nodes to notice their new duties and to publish their offsets. */
    private static final Duration HANDOVER = Duration.ofSeconds(3);

    private final Barn barn;
    private final HomeReplica replica;
    private final BooleanSupplier leads;
    private final Path folder;
    private final BiFunction<String, String, Optional<byte[]>> vault;
    private final InstantSource clock;
    private final Map<Receiver, Thread> threads = new HashMap<>();
    private Barn.@Nullable Watch watch;

    /**
     * Creates the instance for this node.
     *
     * @param folder the directory of the event files
     * @param vault the lookup of secrets by herd and name
     */
    DeliveryThreads(
            Barn barn,
            HomeReplica replica,
            BooleanSupplier leads,
            Path folder,
            BiFunction<String, String, Optional<byte[]>> vault,
            InstantSource clock) {
        this.barn = barn;
        this.replica = replica;
        this.leads = leads;
        this.folder = folder;
        this.vault = vault;
        this.clock = clock;
    }

    void start() {
        watch = barn.watch(barn.image().revision(), change -> onChange(change.record()));
        follow();
    }

    private void onChange(BarnRecord record) {
        switch (record) {
            case BarnRecord.ReceiverPut _, BarnRecord.ReceiverRemoved _, BarnRecord.Compacted _ ->
                    // The Barn's watch thread must not call back into the Barn.
                    Thread.startVirtualThread(this::follow);
            default -> {
                // Other changes do not affect deliveries.
            }
        }
    }

    /** Starts and stops threads so that each currently configured catalog has one. */
    private synchronized void follow() {
        Set<Receiver> wanted;
        try {
            wanted =
                    barn.image().automation().receivers().values().stream()
                            .filter(it -> it.channel().equals(CatalogueChannel.NAME))
                            .collect(Collectors.toSet());
        } catch (RuninkException e) {
            LOG.warn("delivery to catalogs will be retried: {}", e.getMessage());
            return;
        }
        threads.entrySet()
                .removeIf(it -> {
                    boolean gone = !wanted.contains(it.getKey());
                    if (gone) {
                        it.getValue().interrupt();
                    }
                    return gone;
                });
        for (Receiver receiver : wanted) {
            threads.computeIfAbsent(
                    receiver,
                    added ->
                            Thread.ofPlatform()
                                    .daemon()
                                    .name("catalogue-" + added.name())
                                    .start(() -> run(added)));
        }
    }

    private void run(Receiver receiver) {
        while (!Thread.currentThread().isInterrupted()) {
            try (EventFileWatcher news = new EventFileWatcher(folder);
                    CatalogClient catalogue =
                            new CatalogClient(new VaultSettings(receiver, vault), clock)) {
                deliver(receiver, news, catalogue);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | RuninkException e) {
                LOG.warn(
                        "delivery to catalog '{}' will be retried: {}",
                        receiver.name(),
                        e.toString());
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(AGAIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duty duty() {
        return HomeStore.of(replica).duty(leads);
    }

    /** Returns when the duty of this node changes. */
    private void deliver(Receiver receiver, EventFileWatcher news, CatalogClient catalogue)
            throws IOException, InterruptedException {
        Duty duty = duty();
        Path progress = folder.resolve(".delivered").resolve(receiver.name());
        SharedProgress shared =
                new SharedProgress(
                        progress,
                        folder.resolve("delivered").resolve(receiver.name()),
                        barn.node(),
                        replica,
                        clock);
        if (duty == Duty.NONE) {
            while (duty() == duty) {
                shared.publish();
                Thread.sleep(POLL);
            }
            return;
        }
        if (duty == Duty.ALL) {
            Thread.sleep(HANDOVER);
            shared.await();
            shared.refresh();
        }
        EventFiles files = new EventFiles(folder);
        EventSender courier =
                new EventSender(
                        receiver,
                        files,
                        progress,
                        shared::place,
                        catalogue,
                        (runs, why) -> givenUp(receiver, runs, why),
                        EventSender.RUNS_MAX);
        Instant looked = clock.instant();
        while (duty() == duty) {
            Duration pause = courier.deliver();
            if (duty == Duty.ALL) {
                shared.publish();
            }
            Optional<Set<String>> runs =
                    pause == null
                            ? news.next(TOGETHER, barn.alone() ? LOOK : POLL)
                            : news.next(pause, pause);
            if (duty == Duty.ALL) {
                shared.refresh();
            }
            if (runs.isEmpty() || clock.instant().isAfter(looked.plus(LOOK))) {
                courier.look(files.runs());
                looked = clock.instant();
            } else {
                courier.news(runs.get());
            }
        }
    }

    /** Raises at most one alert per day, herd and catalog. The Barn counts repeats. */
    private void givenUp(Receiver receiver, Map<String, Integer> runs, String why) {
        Instant now = clock.instant();
        runs.forEach((herd, count) -> {
            String text =
                    LineageError.GIVEN_UP
                            .problem(
                                    "catalog '%s' is missing the lineage of %d runs: %s"
                                            .formatted(receiver.name(), count, why),
                                    "check that the catalog is working; see these runs with 'runi"
                                            + " lineage'")
                            .text();
            LOG.error("{}", text);
            String key =
                    "lineage/%s/%s/%s"
                            .formatted(
                                    receiver.name(),
                                    herd,
                                    now.truncatedTo(ChronoUnit.DAYS).toString().substring(0, 10));
            try {
                barn.submit(
                        new BarnCommand.RaiseNotice(
                                new Notice(
                                        key,
                                        Notice.Kind.FAILED,
                                        herd,
                                        "lineage for " + receiver.name(),
                                        "",
                                        text,
                                        now,
                                        barn.node())));
            } catch (RuninkException e) {
                LOG.error("cannot raise the alert: {}", e.getMessage());
            }
        });
    }

    @Override
    public synchronized void close() {
        if (watch != null) {
            watch.close();
        }
        threads.values().forEach(Thread::interrupt);
        threads.clear();
    }
}
