package io.runink.exchange;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * The memory layout of a single-producer single-consumer ring buffer, shared by both ends.
 *
 * <p>The producer's memory is a control page with its counter, followed by the slots. The
 * consumer's memory is a control page that records the released slots. Both are sealed, so each
 * side can write only its own. Batches are numbered from 0, and entry {@code number % SLOTS}
 * contains a batch's slot. A slot starts with the {@link BatchLayout} header. The buffers follow
 * it, or are sent over the socket in chunks if a row is too large for a slot.
 *
 * <p>A slot is reused only after it is released, so a full ring blocks the producer
 * (back-pressure).
 */
final class RingLayout {

    /** The protocol version, which must change whenever this layout does. */
    static final long VERSION = 1;

    /** One slot being written, one being read, and two that the consumer may retain. */
    static final int SLOTS = 4;

    static final int PAGE_BYTES = 4096;

    /** Twice the largest measured slot size. A peer that announces more is rejected. */
    static final long SLOT_BYTES_MAX = 128L << 20;

    /** The offset of the sent-batch counter in the producer's page, on a separate cache line. */
    static final long HEAD = 64;

    /** The offset, in either page, of the flag that its owner is blocked and needs a wake-up. */
    static final long WAITING = 128;

    /**
     * The offset of the entries in the producer's page. Each is the slot of a recent batch, plus
     * {@link #SLOTS} if its buffers are sent over the socket.
     */
    static final long ENTRIES = 192;

    /** The offset, in the consumer's page, of each slot's last released batch number plus one. */
    static final long RELEASED = 192;

    private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

    private RingLayout() {}

    /** Performs a volatile load, which makes the peer's earlier stores visible. */
    static long load(MemorySegment memory, long at) {
        return (long) LONG.getVolatile(memory, at);
    }

    /**
     * Performs a volatile store with a full memory barrier, so no later load is reordered before
     * it. If one side is about to block while the other publishes, at least one sees the other's
     * store, and no wake-up is lost.
     */
    static void store(MemorySegment memory, long at, long value) {
        LONG.setVolatile(memory, at, value);
    }

    /** Returns the size of the producer's memory. */
    static long ringBytes(long slotBytes) {
        return PAGE_BYTES + SLOTS * slotBytes;
    }

    /** Returns the offset of a slot in the producer's memory. */
    static long slotAt(int slot, long slotBytes) {
        return PAGE_BYTES + slot * slotBytes;
    }

    /** Returns the offset of the buffers in a slot, after a header of the given number of words. */
    static long bodyAt(int words) {
        return (words * 8L + 63) / 64 * 64;
    }

    /** Returns the SHA-256 fingerprint of a schema, as four words. */
    static long[] digest(Schema schema) {
        MessageDigest sha;
        try {
            sha = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
        for (Field field : schema.getFields()) {
            Map<String, String> sorted = new TreeMap<>(field.getMetadata());
            for (String part :
                    List.of(field.getName(), field.getType().toString(), sorted.toString())) {
                byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
                sha.update(Integer.toString(bytes.length).getBytes(StandardCharsets.US_ASCII));
                sha.update(bytes);
            }
        }
        return MemorySegment.ofArray(sha.digest()).toArray(ValueLayout.JAVA_LONG_UNALIGNED);
    }
}
