package io.runink.agent.wire;

import io.runink.agent.error.AgentError;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.posix.Posix;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part of an attempt, and its streams to and from the other nodes. Slices have no
 * network access: each gets a local socket, and an agent thread relays the other end.
 */
public final class RunStreams implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunStreams.class);

    /** About the capacity of a socket buffer, so that one read drains it. */
    private static final int BUFFER_BYTES = 256 * 1024;

    private final StreamServices wires;
    private final Assignment assignment;
    private final String node;
    private final Runnable changed;
    private final List<Problem> problems = new CopyOnWriteArrayList<>();
    private final List<FetchRequest> offered = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** The agent's ends of sockets, until their threads close them. */
    private final Set<Integer> sockets = new HashSet<>();

    /** Relays a stream. */
    private interface Relay {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Creates an instance without streams.
     *
     * @param node the name of this node
     * @param changed the callback for a new problem or outcome
     */
    public RunStreams(StreamServices wires, Assignment assignment, String node, Runnable changed) {
        this.wires = wires;
        this.assignment = assignment;
        this.node = node;
        this.changed = changed;
    }

    /** Returns the wires of a single-node run, which has no streams. */
    public static RunStreams none(Assignment assignment) {
        return new RunStreams(
                new StreamServices(new WireResponder(), () -> null),
                assignment,
                assignment.agent(),
                () -> {});
    }

    /** Returns the slices that execute on this node, in plan order. */
    public List<SlicePlan> slices() {
        return assignment.plan().slices().stream().filter(this::here).toList();
    }

    /** Returns whether this node has the run's sources and sinks, and commits it. */
    public boolean coordinates() {
        return assignment.agent().equals(node);
    }

    /** Returns whether a slice executes on this node. */
    public boolean here(SlicePlan slice) {
        return assignment.nodeOf(slice).equals(node);
    }

    /** Returns a problem for each node that did not respond. */
    public List<Problem> problems() {
        return problems;
    }

    /**
     * Opens the producer's end of an edge to another node.
     *
     * @param line the index of the edge in the plan's lines
     * @return a stream socket, which the caller must close
     */
    public synchronized int to(int line) {
        SendBuffer buffer = offer(line);
        int[] ends = Posix.streamPair();
        FileInputStream slice = new FileInputStream(Posix.adopt(ends[1]));
        sockets.add(ends[1]);
        start(
                node,
                () -> {
                    try (slice;
                            Forgetting _ = () -> forget(ends[1])) {
                        byte[] bytes = new byte[BUFFER_BYTES];
                        for (int count = slice.read(bytes); count >= 0; count = slice.read(bytes)) {
                            buffer.write(bytes, 0, count);
                        }
                    } finally {
                        // Also if the slice died: its consumer detects the missing last message.
                        buffer.close();
                    }
                });
        return ends[0];
    }

    /**
     * Opens the consumer's end of an edge from another node.
     *
     * @param line the index of the edge in the plan's lines
     * @return a stream socket, which the caller must close
     */
    public synchronized int from(String producer, int line) {
        int[] ends = Posix.streamPair();
        OutputStream slice = new FileOutputStream(Posix.adopt(ends[1]));
        sockets.add(ends[1]);
        start(
                producer,
                () -> {
                    try (slice;
                            Forgetting _ = () -> forget(ends[1])) {
                        fetch(producer, line, slice);
                    }
                });
        return ends[0];
    }

    /** Unregisters a socket before it is closed, because its number may then be reused. */
    private interface Forgetting extends AutoCloseable {
        @Override
        void close();
    }

    private synchronized void forget(int socket) {
        sockets.remove(socket);
    }

    /**
     * Opens the stream to which a guest node writes its outcome. Until it is closed, the stream
     * shows the coordinator that the guests are running.
     */
    public synchronized OutputStream outcome() {
        return offer(FetchRequest.OUTCOME);
    }

    /** Waits in the background for the data that another node writes to its {@link #outcome}. */
    public synchronized void awaitOutcome(String other, Consumer<byte[]> taker) {
        start(
                other,
                () -> {
                    ByteArrayOutputStream all = new ByteArrayOutputStream();
                    if (fetch(other, FetchRequest.OUTCOME, all)) {
                        taker.accept(all.toByteArray());
                        changed.run();
                    }
                });
    }

    private SendBuffer offer(int stream) {
        FetchRequest name = name(stream);
        offered.add(name);
        return wires.responder().offer(name, assignment::uses);
    }

    private FetchRequest name(int stream) {
        return new FetchRequest(assignment.run(), assignment.token(), stream, 0);
    }

    /** Returns whether the whole stream arrived. A failure is recorded before the edge breaks. */
    private boolean fetch(String other, int stream, OutputStream to)
            throws IOException, InterruptedException {
        try {
            wires.fetch(other, name(stream), to);
            return true;
        } catch (TimeoutException e) {
            problems.add(
                    AgentError.NODE_SILENT.problem(
                            "node '%s' of run '%s' did not respond to node '%s' for %d s: %s"
                                    .formatted(
                                            other,
                                            assignment.run(),
                                            node,
                                            wires.patience().toSeconds(),
                                            e.getMessage()),
                            "check that both nodes are up and can reach each other, then start"
                                    + " the run again"));
            changed.run();
            return false;
        }
    }

    private void start(String other, Relay relay) {
        // Use a platform thread: reading a socket by descriptor would pin a virtual thread.
        threads.add(
                Thread.ofPlatform()
                        .daemon()
                        .name("wire-" + assignment.run() + "-" + other)
                        .start(() -> {
                            try {
                                relay.run();
                            } catch (IOException | InterruptedException e) {
                                // The attempt ended, or a slice exited, which its node reports.
                                LOG.debug("a stream of run '{}' failed", assignment.run(), e);
                            }
                        }));
    }

    /** Abandons all streams. Other nodes get no further response, rather than an end of stream. */
    @Override
    public synchronized void close() {
        offered.forEach(wires.responder()::withdraw);
        sockets.forEach(Posix::shutdown);
        threads.forEach(Thread::interrupt);
    }
}
