package io.runink.exchange;

import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.SharedMemory;
import io.runink.spi.exchange.EdgeSocket;
import io.runink.spi.exchange.EdgeWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * The producer of a single-producer single-consumer ring buffer in shared memory. Each batch is
 * copied once, into its slot. The ring is created for the first batch, and its pages are allocated
 * on first write. An edge without rows therefore costs nothing, and all memory is charged to this
 * process.
 */
final class RingWriter implements EdgeWriter {

    private static final int VERSION_WORDS = 2;

    private final VectorSchemaRoot rows;
    private final RingControlChannel channel;
    private final BatchLayout layout;
    private final long slotBytes;
    private final long bodyAt;
    private final long[] words;

    /** For each slot, the number of the last batch written to it plus one, or 0. */
    private final long[] occupants = new long[RingLayout.SLOTS];

    private long sent;
    private @Nullable SharedMemory ring;
    private @Nullable SharedMemory released;

    RingWriter(VectorSchemaRoot rows, EdgeSocket socket, long slotBytes) {
        this.rows = rows;
        this.channel = new RingControlChannel(socket, VERSION_WORDS);
        this.layout = new BatchLayout(rows);
        this.slotBytes = slotBytes;
        this.words = new long[layout.words()];
        this.bodyAt = RingLayout.bodyAt(words.length);
        if (slotBytes <= bodyAt
                || slotBytes > RingLayout.SLOT_BYTES_MAX
                || slotBytes % RingLayout.PAGE_BYTES != 0) {
            throw new IllegalArgumentException("slots of " + slotBytes + " bytes");
        }
    }

    @Override
    public void write() throws IOException {
        int total = rows.getRowCount();
        if (total == 0) {
            send(rows);
            return;
        }
        for (int from = 0; from < total; ) {
            int count = fitting(from, total - from);
            if (from == 0 && count == total) {
                send(rows);
                return;
            }
            try (VectorSchemaRoot part = rows.slice(from, Math.max(1, count))) {
                if (count > 0) {
                    send(part);
                } else {
                    sendRow(part);
                }
                from += part.getRowCount();
            }
        }
    }

    /** Returns a number of rows that fit in a slot, or 0 if even the first row does not. */
    private int fitting(int from, int left) {
        int count = Math.min(left, BatchLayout.ROWS_MAX);
        while (bytes(rows, from, count) > slotBytes - bodyAt) {
            if (count == 1) {
                return 0;
            }
            count = (count + 1) / 2;
        }
        return count;
    }

    private long bytes(VectorSchemaRoot batch, int from, int count) {
        layout.writeHeader(batch, from, count, words);
        return layout.layOut(words, Long.MAX_VALUE);
    }

    private void send(VectorSchemaRoot batch) throws IOException {
        int slot = freeSlot();
        bytes(batch, 0, batch.getRowCount());
        long at = RingLayout.slotAt(slot, slotBytes) + bodyAt;
        int buffer = 0;
        for (FieldVector vector : batch.getFieldVectors()) {
            for (ArrowBuf from : vector.getFieldBuffers()) {
                from.getBytes(0, room(at + layout.offset(buffer), layout.length(buffer)));
                buffer++;
            }
        }
        publish(slot, words, false);
    }

    private ByteBuffer room(long at, long bytes) {
        return memory().asSlice(at, bytes).asByteBuffer();
    }

    /** Returns the ring's entire memory. */
    MemorySegment memory() {
        if (ring == null) {
            throw new IllegalStateException("the ring buffer is not set up yet");
        }
        return ring.segment();
    }

    /** Returns a free slot, blocking while all are in use (back-pressure). */
    int freeSlot() throws IOException {
        SharedMemory page = open();
        while (true) {
            int slot = free(page);
            if (slot >= 0) {
                return slot;
            }
            RingLayout.store(memory(), RingLayout.WAITING, 1);
            if (free(page) < 0) {
                channel.awaitMessage();
            }
            RingLayout.store(memory(), RingLayout.WAITING, 0);
            while (channel.receive() != null) {
                // Discard wake-ups; the outer loop checks the slots again.
            }
            if (channel.peerClosed()) {
                throw consumerGone();
            }
        }
    }

    /** Returns the lowest free slot or -1, so that other slots are allocated only when needed. */
    private int free(SharedMemory page) {
        for (int slot = 0; slot < RingLayout.SLOTS; slot++) {
            long let = RingLayout.load(page.segment(), RingLayout.RELEASED + slot * 8L);
            if (occupants[slot] == let) {
                return slot;
            }
        }
        return -1;
    }

    /**
     * Publishes a batch. Storing the counter makes all earlier writes visible to the consumer.
     *
     * @param slot the slot that contains the buffers
     * @param pieces whether the buffers follow over the socket instead
     */
    void publish(int slot, long[] header, boolean pieces) {
        MemorySegment memory = memory();
        long at = RingLayout.slotAt(slot, slotBytes);
        MemorySegment.copy(header, 0, memory, ValueLayout.JAVA_LONG, at, header.length);
        long entry = RingLayout.ENTRIES + sent % RingLayout.SLOTS * 8;
        memory.set(ValueLayout.JAVA_LONG, entry, pieces ? RingLayout.SLOTS + slot : (long) slot);
        sent++;
        occupants[slot] = sent;
        RingLayout.store(memory, RingLayout.HEAD, sent);
        if (released != null && RingLayout.load(released.segment(), RingLayout.WAITING) != 0) {
            channel.wake();
        }
    }

    /** Sends a row that is too large for a slot over the socket. */
    private void sendRow(VectorSchemaRoot row) throws IOException {
        int slot = freeSlot();
        long bytes = bytes(row, 0, 1);
        if (bytes > IpcMessageChannel.BODY_BYTES_MAX) {
            throw ExchangeError.MESSAGE_TOO_LARGE.exception(
                    "a row of '"
                            + bytes
                            + "' bytes exceeds the limit of "
                            + IpcMessageChannel.BODY_BYTES_MAX
                            + " for an edge",
                    "reduce the size of the rows that the step emits");
        }
        publish(slot, words, true);
        channel.send(List.of(), RingControlChannel.ROW);
        int buffer = 0;
        for (FieldVector vector : row.getFieldVectors()) {
            for (ArrowBuf from : vector.getFieldBuffers()) {
                long length = layout.length(buffer++);
                for (long at = 0; at < length; at += RingControlChannel.PIECE_BYTES) {
                    int piece = (int) Math.min(RingControlChannel.PIECE_BYTES, length - at);
                    channel.sendPiece(MemorySegment.ofBuffer(from.nioBuffer(at, piece)));
                }
            }
        }
    }

    /** Performs the handshake on first use, and returns the consumer's control page. */
    private SharedMemory open() throws IOException {
        if (released != null) {
            return released;
        }
        Received hello = channel.receiveHandshake().orElse(null);
        while (hello == null) {
            if (channel.peerClosed()) {
                throw consumerGone();
            }
            hello = channel.receiveHandshake().orElse(null);
        }
        SharedMemory page = page(hello);
        released = page;
        SharedMemory made = SharedMemory.create("runink-edge", RingLayout.ringBytes(slotBytes));
        ring = made;
        long[] digest = RingLayout.digest(rows.getSchema());
        channel.send(
                List.of(made.descriptor()),
                RingControlChannel.RING,
                RingLayout.VERSION,
                slotBytes,
                digest[0],
                digest[1],
                digest[2],
                digest[3]);
        return page;
    }

    private static SharedMemory page(Received hello) {
        long[] said =
                hello.message().length == 16
                        ? RingControlChannel.words(hello.message())
                        : new long[2];
        if (said[0] != RingControlChannel.OPEN
                || said[1] != RingLayout.VERSION
                || hello.descriptors().size() != 1) {
            hello.descriptors().forEach(Posix::close);
            throw BatchValidator.malformed(
                    "an incompatible handshake", "version " + RingLayout.VERSION);
        }
        return SharedMemory.open(hello.descriptors().getFirst(), RingLayout.PAGE_BYTES);
    }

    private static IOException consumerGone() {
        return new IOException("the consumer has closed the edge");
    }

    @Override
    public void end() throws IOException {
        channel.send(List.of(), RingControlChannel.END, sent);
    }

    /** Closes the writer. Idempotent; the consumer keeps sent batches mapped until released. */
    @Override
    public void close() throws IOException {
        if (ring != null) {
            ring.close();
        }
        if (released != null) {
            released.close();
        }
        channel.close();
    }
}
