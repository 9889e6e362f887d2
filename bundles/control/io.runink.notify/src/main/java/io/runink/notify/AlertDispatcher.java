package io.runink.notify;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeState;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises alerts for this node's late deployments and delivers this node's alerts. While a node is
 * lost, another node does this on its behalf.
 */
final class AlertDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(AlertDispatcher.class);

    private final Barn barn;
    private final Channels channels;
    private final Executor executor;
    private final Runnable delivered;
    private final Supplier<@Nullable URI> console;
    private final InstantSource clock;
    private final Supplier<List<String>> voters;

    /** Keyed by the whole receiver, so that a change of settings causes an immediate retry. */
    private final Map<Receiver, Outbox> outboxes = new HashMap<>();

    /** The latest deadline alerted for each deployment, because the Barn evicts old alerts. */
    private final Map<String, Instant> told = new HashMap<>();

    /**
     * Creates the instance for this node.
     *
     * @param executor the executor for deliveries, each of which may take a minute
     * @param delivered the callback to run after each round of deliveries
     * @param console the supplier of the console's public URL, if it has one
     * @param voters the supplier of the voting nodes
     */
    AlertDispatcher(
            Barn barn,
            Channels channels,
            Executor executor,
            Runnable delivered,
            Supplier<@Nullable URI> console,
            InstantSource clock,
            Supplier<List<String>> voters) {
        this.voters = voters;
        this.barn = barn;
        this.channels = channels;
        this.executor = executor;
        this.delivered = delivered;
        this.console = console;
        this.clock = clock;
    }

    /** Runs one check. Returns when to check again even if nothing changes, or null for never. */
    @Nullable Instant look() {
        BarnImage image = barn.image();
        LateDeployments late = LateDeployments.of(image, barn.node(), clock.instant());
        Instant next = late.next();
        for (Notice notice : late.notices()) {
            String key = notice.herd() + "/" + notice.about();
            if (notice.at().isAfter(told.getOrDefault(key, Instant.MIN))) {
                barn.submit(new BarnCommand.RaiseNotice(notice));
                told.put(key, notice.at());
            }
        }
        outboxes.keySet().retainAll(image.automation().receivers().values());
        for (Receiver receiver : image.automation().receivers().values()) {
            Instant again = deliver(receiver, image);
            next = next == null || (again != null && again.isBefore(next)) ? again : next;
        }
        return next;
    }

    private @Nullable Instant deliver(Receiver receiver, BarnImage image) {
        Outbox outbox = outboxes.computeIfAbsent(receiver, _ -> new Outbox(clock));
        List<Notice> now =
                outbox.take(
                        image.automation().notices().values().stream()
                                .filter(it -> it.pending().containsKey(receiver.name()))
                                .filter(it -> deliverer(it, image).equals(barn.node()))
                                .toList());
        if (!now.isEmpty()) {
            executor.execute(() -> {
                try {
                    outbox.deliver(now, receiver, new BarnSender());
                } catch (RuninkException e) {
                    LOG.warn("recording a delivery will be retried: {}", e.getMessage());
                } finally {
                    delivered.run();
                }
            });
        }
        return outbox.again().orElse(null);
    }

    /** Prefers a voting node, because workers cannot open the secrets of receivers. */
    private String deliverer(Notice notice, BarnImage image) {
        String node = image.standIn(notice.node());
        List<String> voting = Facts.enabled(image) ? voters.get() : List.of(node);
        return voting.contains(node)
                ? node
                : image.nodes().values().stream()
                        .filter(it ->
                                it.status() != NodeState.Status.LOST && voting.contains(it.name()))
                        .map(NodeState::name)
                        .findFirst()
                        .orElse(node);
    }

    /** Sends alerts through their channel and records the outcome in the Barn. */
    private final class BarnSender implements Outbox.Sender {

        @Override
        public void send(Notice notice, Receiver receiver) {
            channels.send(Messages.of(notice, barn.id(), console.get()), receiver);
            LOG.info("receiver '{}' received alert '{}'", receiver.name(), notice.key());
        }

        @Override
        public void report(Notice notice, Receiver receiver, Delivery delivery) {
            String problem = delivery.error().isEmpty() ? null : delivery.error();
            if (problem != null) {
                LOG.warn("{}", problem);
            }
            barn.submit(
                    new BarnCommand.ReportDelivery(
                            notice.key(), receiver.name(), problem, delivery));
        }
    }
}
