package io.runink.exchange;

import io.runink.posix.SharedMemory;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import org.apache.arrow.memory.ForeignAllocation;

/**
 * Tracks the consumer's leases on a ring's slots. A batch leases its slot instead of being copied,
 * and any thread may release leases in any order. The memory remains mapped until the last release.
 */
final class SlotLeases {

    private final SharedMemory ring;
    private final SharedMemory page;
    private final RingControlChannel channel;
    private final long slotBytes;
    private final boolean[] leased = new boolean[RingLayout.SLOTS];
    private int retained;
    private boolean closed;

    /**
     * Creates the leases for a ring.
     *
     * @param ring the producer's memory, which this object closes
     * @param page the consumer's control page, which this object closes
     */
    SlotLeases(SharedMemory ring, SharedMemory page, RingControlChannel channel, long slotBytes) {
        this.ring = ring;
        this.page = page;
        this.channel = channel;
        this.slotBytes = slotBytes;
    }

    long slotBytes() {
        return slotBytes;
    }

    /** Returns the number of batches sent. */
    long sent() {
        return RingLayout.load(ring.segment(), RingLayout.HEAD);
    }

    /**
     * Returns a sent batch's ring entry: its slot, plus {@code SLOTS} if its buffers follow over
     * the socket.
     */
    synchronized int entry(long number) {
        long offset = RingLayout.ENTRIES + number % RingLayout.SLOTS * 8;
        long entry = ring.segment().get(ValueLayout.JAVA_LONG, offset);
        if (entry < 0 || entry >= 2 * RingLayout.SLOTS || leased[(int) entry % RingLayout.SLOTS]) {
            throw BatchValidator.malformed("slot '" + entry + "'", "a free slot");
        }
        return (int) entry;
    }

    /** Copies the header of the batch in a slot. */
    void readHeader(int slot, long[] into) {
        MemorySegment.copy(
                ring.segment(),
                ValueLayout.JAVA_LONG,
                RingLayout.slotAt(slot, slotBytes),
                into,
                0,
                into.length);
    }

    /** Returns a range of a slot, for copying. */
    ByteBuffer content(int slot, long at, long bytes) {
        return ring.segment()
                .asSlice(RingLayout.slotAt(slot, slotBytes) + at, bytes)
                .asByteBuffer();
    }

    /**
     * Returns whether another slot can be leased. The producer always keeps one slot to write and
     * one waiting to be read, so batches that the consumer retains cannot deadlock it.
     */
    synchronized boolean canLease() {
        return retained < RingLayout.SLOTS - 2;
    }

    /** Leases a range of a slot until its Arrow reference count drops to zero. */
    synchronized ForeignAllocation lease(int slot, long number, long at, long bytes) {
        leased[slot] = true;
        retained++;
        long address = ring.segment().address() + RingLayout.slotAt(slot, slotBytes) + at;
        return new ForeignAllocation(bytes, address) {
            @Override
            protected void release0() {
                returned(slot, number);
            }
        };
    }

    private synchronized void returned(int slot, long number) {
        leased[slot] = false;
        retained--;
        release(slot, number);
        if (closed && retained == 0) {
            unmap();
        }
    }

    /** Releases a slot that was not leased. */
    synchronized void release(int slot, long number) {
        RingLayout.store(page.segment(), RingLayout.RELEASED + slot * 8L, number + 1);
        if (!closed && RingLayout.load(ring.segment(), RingLayout.WAITING) != 0) {
            channel.wake();
        }
    }

    /** Stops leasing. Retained batches remain readable. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            if (retained == 0) {
                unmap();
            }
        }
    }

    private void unmap() {
        ring.close();
        page.close();
    }
}
