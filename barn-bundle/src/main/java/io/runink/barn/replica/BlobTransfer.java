package io.runink.barn.replica;

import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.barn.state.decision.BarnError;
import io.runink.support.home.FileKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies blobs between nodes in chunks, and handles the requests of other nodes. */
final class BlobTransfer implements NodeResponder {

    private static final Logger LOG = LoggerFactory.getLogger(BlobTransfer.class);

    private static final String TOPIC = "blob";

    /** Leaves space for the header within a message. */
    private static final int CHUNK = NodeLink.BYTES_MAX - 8192;

    private static final long CHUNK_SECONDS = 10;

    /** A last chunk also waits for the digest and the sync: one second per this many bytes. */
    private static final long BYTES_PER_SECOND = 10_000_000;

    /** The files that are sent to one node at the same time, so that their syncs overlap. */
    private static final int STREAMS = 4;

    private final Blobs blobs;
    private final NodeLink link;
    private final Supplier<String> self;
    private final BlobStore store;

    private enum Kind {
        STORE,
        READ,
        PROBE
    }

    private interface Source {
        void writeTo(OutputStream out) throws IOException, TimeoutException;
    }

    private record Request(Kind kind, String path, FileVersion version, long offset, byte[] chunk) {

        byte[] bytes() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeUTF(kind.name());
            out.writeUTF(path);
            out.writeUTF(version.text());
            out.writeLong(offset);
            out.write(chunk);
            return bytes.toByteArray();
        }

        static Request parse(byte[] bytes) throws IOException {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            return new Request(
                    Kind.valueOf(in.readUTF()),
                    in.readUTF(),
                    FileVersion.parse(in.readUTF()),
                    in.readLong(),
                    in.readAllBytes());
        }
    }

    BlobTransfer(Blobs blobs, NodeLink link, Supplier<String> self, BlobStore store) {
        this.store = store;
        this.blobs = blobs;
        this.link = link;
        this.self = self;
    }

    @Override
    public boolean servesRestrictedWorkers() {
        return true;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        Request request = Request.parse(question);
        String path = request.path();
        if (!(FileKind.isReplicated(path) || Segment.isPath(path))
                || !request.version().sha256().matches("[0-9a-f]{64}")) {
            throw new IOException("'" + path + "' is not a replicated file");
        }
        return switch (request.kind()) {
            case READ -> chunk(path, request.version(), request.offset());
            case PROBE -> new byte[blobs.mayHave(path, request.version()) ? 1 : 0];
            case STORE -> {
                blobs.receive(path, request.version(), request.offset(), request.chunk());
                yield new byte[0];
            }
        };
    }

    /** Stops at the version's size, so that a file that has grown still provides this version. */
    private byte[] chunk(String path, FileVersion version, long offset) throws IOException {
        return blobs.read(path, version, offset, Math.clamp(version.bytes() - offset, 0, CHUNK));
    }

    /** Returns whether no other node is required to have a copy. */
    boolean soleVoter() {
        return link.voters().equals(List.of(self.get()));
    }

    /** Returns once the object store has staged blobs, or else a majority of the voting nodes. */
    void replicate(Map<String, FileVersion> files, FileIndex index) throws InterruptedException {
        if (store.offer(index.store(), files)) {
            return;
        }
        List<String> voters = link.voters();
        BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
        List<Thread> senders = new ArrayList<>();
        for (String voter : voters) {
            senders.add(Thread.startVirtualThread(() -> outcomes.add(send(voter, files))));
        }
        List<String> failures = new ArrayList<>();
        for (int stored = 0; stored <= voters.size() / 2; ) {
            if (2 * failures.size() >= voters.size()) {
                senders.forEach(Thread::interrupt);
                throw BarnError.NOT_REPLICATED.exception(
                        "'%s' was not stored by a majority of the voting nodes: %s"
                                .formatted(
                                        files.keySet().iterator().next(),
                                        String.join(", ", failures)),
                        "see 'runi barn status', and try again");
            }
            String failure = outcomes.take();
            if (failure.isEmpty()) {
                stored++;
            } else {
                failures.add(failure);
            }
        }
    }

    /** Returns the reason for a failure, or an empty string. */
    private String send(String node, Map<String, FileVersion> files) {
        Queue<Map.Entry<String, FileVersion>> open = new ConcurrentLinkedQueue<>(files.entrySet());
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Runnable stream =
                () -> {
                    try {
                        for (var file = open.poll(); file != null; file = open.poll()) {
                            send(node, file.getKey(), file.getValue());
                        }
                    } catch (IOException | TimeoutException | RuntimeException e) {
                        open.clear();
                        failures.add("node '" + node + "' (" + e + ")");
                    }
                };
        try (ExecutorService streams = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = Math.min(STREAMS, files.size()); i > 0; i--) {
                streams.execute(stream);
            }
        }
        return Objects.requireNonNullElse(failures.peek(), "");
    }

    private void send(String node, String path, FileVersion version)
            throws IOException, TimeoutException {
        if (node.equals(self.get())) {
            blobs.syncOriginal(path);
            return;
        }
        long offset = 0;
        do {
            byte[] chunk = chunk(path, version, offset);
            if (chunk.length == 0 && version.bytes() > 0) {
                throw new IOException("the file was replaced");
            }
            ask(node, new Request(Kind.STORE, path, version, offset, chunk));
            offset += chunk.length;
        } while (offset < version.bytes());
    }

    /**
     * Obtains a blob from this home, another node or the object store.
     *
     * @param location the configuration of the object store, or empty
     * @param patience how long to wait for a node to report that it has the blob
     * @param silent the nodes to skip; nodes that time out are added
     * @return whether the blob is now present
     */
    boolean fetch(
            String path,
            FileVersion version,
            String location,
            Duration patience,
            Set<String> silent)
            throws IOException {
        if (recover(path, version)) {
            return true;
        }
        // All nodes are asked at once, so that one behind a partition delays nothing.
        Set<String> asked = new HashSet<>(link.others());
        asked.removeAll(silent);
        byte[] probe = new Request(Kind.PROBE, path, version, 0, new byte[0]).bytes();
        BlockingQueue<Map.Entry<String, Boolean>> answers = new LinkedBlockingQueue<>();
        for (String node : asked) {
            CompletableFuture<?> _ =
                    link.ask(node, TOPIC, probe)
                            .handle((has, _) ->
                                    answers.add(Map.entry(node, has != null && has.length > 0)));
        }
        while (!asked.isEmpty()) {
            Map.Entry<String, Boolean> answer = next(answers, patience);
            if (answer == null) {
                silent.addAll(asked);
                break;
            }
            String node = answer.getKey();
            asked.remove(node);
            if (answer.getValue()
                    && obtain(path, version, it -> download(node, path, version, it))) {
                return true;
            }
        }
        return store.usable(location)
                && obtain(path, version, it -> store.download(location, path, version, it));
    }

    private static <T> @Nullable T next(BlockingQueue<T> queue, Duration timeout)
            throws InterruptedIOException {
        try {
            return queue.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Makes a blob from the file in the home, if the file begins with that version. */
    boolean recover(String path, FileVersion version) throws IOException {
        return blobs.has(path, version)
                || (blobs.mayHave(path, version)
                        && obtain(path, version, it -> blobs.copy(path, version, it)));
    }

    private boolean obtain(String path, FileVersion version, Source source) throws IOException {
        Path copy = blobs.temporary();
        try (OutputStream out = Files.newOutputStream(copy)) {
            source.writeTo(out);
            blobs.accept(copy, path, version);
            return true;
        } catch (IOException | TimeoutException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            LOG.debug("a copy of '{}' failed: {}", path, e.toString());
            return false;
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private void download(String node, String path, FileVersion version, OutputStream out)
            throws IOException, TimeoutException {
        for (long offset = 0; offset < version.bytes(); ) {
            byte[] chunk = ask(node, new Request(Kind.READ, path, version, offset, new byte[0]));
            if (chunk.length == 0) {
                throw new IOException("the file is too short");
            }
            out.write(chunk);
            offset += chunk.length;
        }
    }

    private byte[] ask(String node, Request request) throws IOException, TimeoutException {
        long syncing = request.kind() == Kind.STORE ? request.offset() / BYTES_PER_SECOND : 0;
        try {
            return link.ask(node, TOPIC, request.bytes())
                    .get(CHUNK_SECONDS + syncing, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
