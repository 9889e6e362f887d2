package io.runink.exchange;

import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.SharedMemory;
import io.runink.spi.exchange.EdgeReader;
import io.runink.spi.exchange.EdgeSocket;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of a single-producer single-consumer ring buffer in shared memory. Batches are read
 * in place. The producer is not trusted, so a batch's header and offsets are copied before they are
 * validated. Later changes by the producer can alter values, but cannot cause out-of-bounds reads.
 */
final class RingReader implements EdgeReader {

    private static final int RING_WORDS = 7;

    private final BufferAllocator allocator;
    private final VectorSchemaRoot rows;
    private final long[] digest;
    private final BatchLayout layout;
    private final BatchLoader loader;
    private final RingControlChannel channel;
    private final SharedMemory page;
    private final long[] words;
    private @Nullable SlotLeases leases;

    /** The number of batches consumed from the ring. */
    private long consumed;

    /** The total number of batches, or -1 until the producer ends the stream. */
    private long total = -1;

    /** Whether the next messages on the socket are the chunks of a large row. */
    private boolean rowAnnounced;

    RingReader(Schema schema, EdgeSocket socket, BufferAllocator allocator) {
        this.allocator = allocator;
        this.rows = VectorSchemaRoot.create(schema, allocator);
        this.digest = RingLayout.digest(schema);
        this.layout = new BatchLayout(rows);
        this.loader = new BatchLoader(rows, layout, allocator);
        this.words = new long[layout.words()];
        this.channel = new RingControlChannel(socket, RING_WORDS);
        this.page = SharedMemory.create("runink-edge", RingLayout.PAGE_BYTES);
        try {
            channel.send(List.of(page.descriptor()), RingControlChannel.OPEN, RingLayout.VERSION);
        } catch (IOException e) {
            // The producer has already exited, but its earlier messages can still be received.
        }
    }

    @Override
    public VectorSchemaRoot rows() {
        return rows;
    }

    @Override
    public boolean next() throws IOException {
        // Release the previous batch's slot, unless it is retained, before blocking.
        rows.clear();
        while (consumed != total) {
            boolean peerClosed = channel.peerClosed();
            if (available() > 0) {
                take(leases());
                return true;
            }
            if (peerClosed) {
                throw new EOFException("the edge was closed before its end-of-stream marker");
            }
            awaitProgress();
        }
        return false;
    }

    private SlotLeases leases() {
        if (leases == null) {
            throw BatchValidator.malformed(
                    "a batch before the shared memory was set up", "the shared memory first");
        }
        return leases;
    }

    /** Returns the number of unread batches in the ring. */
    private long available() {
        if (leases == null) {
            return 0;
        }
        long available = leases.sent() - consumed;
        if (available < 0 || available > RingLayout.SLOTS) {
            throw BatchValidator.malformed(
                    "'" + available + "' batches", "at most " + RingLayout.SLOTS);
        }
        return available;
    }

    private void take(SlotLeases from) throws IOException {
        int entry = from.entry(consumed);
        int slot = entry % RingLayout.SLOTS;
        from.readHeader(slot, words);
        if (entry >= RingLayout.SLOTS) {
            receive(layout.layOut(words, IpcMessageChannel.BODY_BYTES_MAX));
            from.release(slot, consumed++);
            return;
        }
        long bodyAt = RingLayout.bodyAt(words.length);
        long bytes = layout.layOut(words, from.slotBytes() - bodyAt);
        long number = consumed++;
        if (words[0] == 0) {
            from.release(slot, number);
        } else if (from.canLease()) {
            try (ArrowBuf body =
                    allocator.wrapForeignAllocation(from.lease(slot, number, bodyAt, bytes))) {
                loader.loadShared(body, words, slot);
            }
        } else {
            try (ArrowBuf body = allocator.buffer(bytes)) {
                body.setBytes(0, from.content(slot, bodyAt, bytes));
                from.release(slot, number);
                loader.load(body, words);
            }
        }
    }

    /** Receives the buffers of a large row in chunks. */
    private void receive(long bytes) throws IOException {
        while (!rowAnnounced) {
            long[] message = channel.receive();
            if (message == null) {
                await();
            } else if (message[0] == RingControlChannel.ROW) {
                rowAnnounced = true;
            } else if (message[0] != RingControlChannel.WAKE) {
                throw BatchValidator.malformed("a message of kind '" + message[0] + "'", "a row");
            }
        }
        rowAnnounced = false;
        try (ArrowBuf body = allocator.buffer(Math.max(1, bytes))) {
            for (int i = 0; i < layout.buffers(); i++) {
                receive(body, layout.offset(i), layout.length(i));
            }
            loader.load(body, words);
        }
    }

    private void receive(ArrowBuf body, long at, long bytes) throws IOException {
        for (long done = 0; done < bytes; ) {
            ByteBuffer room = body.nioBuffer(at + done, (int) (bytes - done));
            int piece = channel.receive(MemorySegment.ofBuffer(room));
            if (piece < 0) {
                await();
            }
            done += Math.max(0, piece);
        }
    }

    private void await() throws IOException {
        if (channel.peerClosed()) {
            throw new EOFException("the edge was closed in the middle of a row");
        }
        channel.awaitMessage();
    }

    /** Handles a message, or blocks until there is one. */
    private void awaitProgress() {
        if (leases == null) {
            channel.receiveHandshake().ifPresent(this::handshake);
            return;
        }
        if (rowAnnounced) {
            throw BatchValidator.malformed("a row without an entry in the ring", "the entry first");
        }
        long[] message = channel.receive();
        if (message == null) {
            RingLayout.store(page.segment(), RingLayout.WAITING, 1);
            if (available() == 0 && !channel.peerClosed()) {
                channel.awaitMessage();
            }
            RingLayout.store(page.segment(), RingLayout.WAITING, 0);
        } else if (message[0] == RingControlChannel.ROW) {
            // The producer published the row after this reader had found the ring empty.
            rowAnnounced = true;
        } else if (message[0] != RingControlChannel.WAKE) {
            endOfStream(message);
        }
    }

    private void handshake(Received received) {
        List<Integer> memory = received.descriptors();
        try {
            long[] message = RingControlChannel.words(received.message());
            if (message[0] != RingControlChannel.RING) {
                endOfStream(message);
                return;
            }
            if (memory.size() != 1
                    || message.length != RING_WORDS
                    || message[1] != RingLayout.VERSION) {
                throw BatchValidator.malformed(
                        "an incompatible ring buffer", "version " + RingLayout.VERSION);
            }
            if (!Arrays.equals(digest, Arrays.copyOfRange(message, 3, RING_WORDS))) {
                throw ExchangeError.COLUMNS_UNFIT.exception(
                        "the columns on an edge do not match its contract",
                        "run both slices on the same version, or report this error with their"
                                + " logs");
            }
            long slotBytes = message[2];
            if (slotBytes < RingLayout.PAGE_BYTES || slotBytes > RingLayout.SLOT_BYTES_MAX) {
                throw BatchValidator.malformed("slots of '" + slotBytes + "' bytes", "a few MiB");
            }
            int ring = memory.getFirst();
            memory = List.of();
            SharedMemory shared = SharedMemory.open(ring, RingLayout.ringBytes(slotBytes));
            leases = new SlotLeases(shared, page, channel, slotBytes);
        } finally {
            memory.forEach(Posix::close);
        }
    }

    /** Handles the message that ends the stream. */
    private void endOfStream(long[] message) {
        // The counter was stored before this message was sent, so all batches are visible.
        if (message[0] != RingControlChannel.END
                || message.length != 2
                || message[1] - consumed != available()) {
            throw BatchValidator.malformed(
                    "a message of kind '" + message[0] + "'", "the end of the stream");
        }
        total = message[1];
    }

    /** Closes the reader. Idempotent; retained batches remain readable. */
    @Override
    public void close() throws IOException {
        rows.close();
        loader.close();
        if (leases == null) {
            page.close();
        } else {
            leases.close();
        }
        channel.close();
    }
}
