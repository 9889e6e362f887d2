package io.runink.barn;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.log.DecisionLog;
import io.runink.api.secret.Sealer;
import io.runink.barn.cluster.Membership;
import io.runink.barn.decisionlog.SharedDecisionLog;
import io.runink.barn.replica.BarnAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the decision log. In a cluster, it also maintains the entries and the signing key. */
@Component(
        service = {DecisionLog.class, DecisionLogComponent.class},
        immediate = true)
public final class DecisionLogComponent implements DecisionLog {

    private static final Logger LOG = LoggerFactory.getLogger(DecisionLogComponent.class);

    private static final Duration POLL = Duration.ofSeconds(1);

    /** Limits the cost of entries that no node has, because each attempt reads the log. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    private final SharedDecisionLog log;
    private final List<Thread> threads = new ArrayList<>();

    private record Access(Barn get, BarnNode node) implements BarnAccess {
        @Override
        public BarnImage local() {
            return node.barn().state().image();
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    @Activate
    public DecisionLogComponent(
            @Reference BarnNode node, @Reference Barn barn, @Reference Sealer sealer) {
        log =
                new SharedDecisionLog(
                        node.folder().resolve("ledger"),
                        new Access(barn, node),
                        new LinkService(node),
                        sealer,
                        () -> node.barn().log());
        if (Membership.exists(node.folder())) {
            log.responders().forEach(node.responders()::add);
            start("signing-key", log::maintainKeys);
            start("decision-log", log::maintainEntries);
        }
    }

    private void start(String name, Step step) {
        threads.add(Thread.ofPlatform().name(name).daemon().start(() -> repeat(step)));
    }

    private static void repeat(Step step) {
        String last = "";
        Duration pause = POLL;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    step.run();
                    last = "";
                    pause = POLL;
                } catch (IOException | RuntimeException e) {
                    if (!e.toString().equals(last) && !Thread.currentThread().isInterrupted()) {
                        LOG.info("the decision log is waiting: {}", e.getMessage());
                    }
                    last = e.toString();
                    pause = pause.compareTo(PAUSE_MAX) < 0 ? pause.plus(POLL) : pause;
                }
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Deactivate
    void stop() {
        threads.forEach(Thread::interrupt);
    }

    /** See {@link SharedDecisionLog#standaloneKeys}. */
    Map<String, byte[]> standaloneKeys() {
        return log.standaloneKeys();
    }

    @Override
    public Head head() {
        return log.head();
    }

    @Override
    public long size() {
        return log.size();
    }

    @Override
    public List<String> keys() {
        return log.keys();
    }

    @Override
    public void rotate() {
        log.rotate();
    }

    @Override
    public void read(long size, Reader reader) throws IOException {
        log.read(size, reader);
    }

    @Override
    public byte[] sign(String type, byte[] message) {
        return log.sign(type, message);
    }

    @Override
    public Signature signature(String type, byte[] message) {
        return log.signature(type, message);
    }

    @Override
    public String digest(String user) {
        return log.digest(user);
    }
}
