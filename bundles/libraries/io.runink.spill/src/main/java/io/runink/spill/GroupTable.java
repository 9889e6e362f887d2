package io.runink.spill;

import io.runink.support.SipHash;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * A size-limited off-heap hash table of groups, with linear probing. Each group has a key, the row
 * that created it, and a mutable state. The state consists of words at fixed offsets, and
 * variable-length values that each occupy 16 bytes of it.
 */
public final class GroupTable implements AutoCloseable {

    /** The bytes that a variable-length value occupies in the state. */
    public static final int VALUE_BYTES = 16;

    /** The header before the state: the key and row lengths. */
    private static final int KEY_LENGTH = 0;

    private static final int ROW_LENGTH = 4;
    private static final int STATE = 8;

    /**
     * A slot is zero if it is free. Otherwise its low bits are the group's address plus one, and
     * its high bits are those of the key's hash, which determine the slot in a table of any size.
     */
    private static final int ADDRESS_BITS = 36;

    private static final long ADDRESS_MASK = (1L << ADDRESS_BITS) - 1;

    /** Keeps the slots below 2 GiB, the limit of a buffer. */
    private static final int SLOTS_MAX = 1 << 27;

    /** The number of groups whose cache misses overlap in {@link #visit}. */
    private static final int PREFETCHED = 64;

    private final Pages pages;
    private final int stateBytes;
    private final byte[] emptyState;
    private final SipHash fingerprint;
    private OffHeapArray slotMemory;
    private ByteBuffer slots;
    private int mask;
    private long[] hashes = new long[0];
    private long count;

    /**
     * Creates an empty table.
     *
     * @param stateBytes the size of each group's state, which is initially zero
     */
    public GroupTable(long memoryBytes, int stateBytes) {
        SplittableRandom random = new SplittableRandom();
        this.fingerprint = new SipHash(random.nextLong(), random.nextLong());
        this.stateBytes = stateBytes;
        this.emptyState = new byte[stateBytes];
        this.pages = new Pages(Math.min(memoryBytes, ADDRESS_MASK / 2));
        this.mask = Integer.highestOneBit(Math.clamp(memoryBytes / 256, 16, 4096)) - 1;
        this.slotMemory = new OffHeapArray((mask + 1) * 8L);
        this.slots = slotMemory.buffer();
        pages.reserve(slots.capacity());
    }

    /** Returns the number of groups. */
    public long count() {
        return count;
    }

    private int home(long hash) {
        return (int) (hash >>> Long.numberOfLeadingZeros(mask));
    }

    private long slot(int place) {
        return slots.getLong(8 * place);
    }

    private static long group(long slot) {
        return (slot & ADDRESS_MASK) - 1;
    }

    /** Returns the group of a key, or -1. */
    public long find(RowBytes key) {
        return find(fingerprint.hash(key.array(), 0, key.length()), key.array(), 0, key.length());
    }

    /**
     * Looks up several keys, which is faster than one at a time because the cache misses overlap.
     *
     * @param starts the offset of each key in the array
     * @param found receives the group of each key, or -1
     */
    public void find(byte[] keys, int[] starts, int[] lengths, int size, long[] found) {
        if (hashes.length < size) {
            hashes = new long[size];
        }
        for (int i = 0; i < size; i++) {
            hashes[i] = fingerprint.hash(keys, starts[i], lengths[i]);
        }
        findCandidates(size, found);
        pages.prefetch(found, size, STATE + stateBytes + lengths[0]);
        for (int i = 0; i < size; i++) {
            if (found[i] >= 0 && !keyed(found[i], keys, starts[i], lengths[i])) {
                found[i] = find(hashes[i], keys, starts[i], lengths[i]);
            }
        }
    }

    /** Finds the first group with each hash. */
    private void findCandidates(int size, long[] found) {
        for (int i = 0; i < size; i++) {
            found[i] = slot(home(hashes[i]));
        }
        for (int i = 0; i < size; i++) {
            long slot = found[i];
            found[i] =
                    group(ends(slot, hashes[i]) ? slot : slot(probe(home(hashes[i]), hashes[i])));
        }
    }

    private long find(long hash, byte[] key, int from, int length) {
        for (int place = probe(home(hash), hash); ; place = probe((place + 1) & mask, hash)) {
            long group = group(slot(place));
            if (group < 0 || keyed(group, key, from, length)) {
                return group;
            }
        }
    }

    /** Returns whether a slot is free or has a hash. */
    private static boolean ends(long slot, long hash) {
        return (slot ^ hash) >>> ADDRESS_BITS == 0 || slot == 0;
    }

    private int probe(int first, long hash) {
        int place = first;
        while (!ends(slot(place), hash)) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private boolean keyed(long group, byte[] key, int from, int length) {
        ByteBuffer page = pages.buffer(group);
        int at = Pages.offset(group);
        return page.getInt(at + KEY_LENGTH) == length
                && Pages.contains(page, at + STATE + stateBytes, key, from, length);
    }

    private void insert(long slot) {
        int place = home(slot);
        while (slot(place) != 0) {
            place = (place + 1) & mask;
        }
        slots.putLong(8 * place, slot);
    }

    /** Doubles the slots; returns false if there is no memory for both the old and the new. */
    private boolean grow() {
        int size = mask + 1;
        if (size == SLOTS_MAX || !pages.reserve(3L * slots.capacity())) {
            return false;
        }
        try (OffHeapArray old = slotMemory) {
            ByteBuffer oldSlots = old.buffer();
            slotMemory = new OffHeapArray(2L * slots.capacity());
            slots = slotMemory.buffer();
            mask = 2 * size - 1;
            for (int place = 0; place < size; place++) {
                long slot = oldSlots.getLong(8 * place);
                if (slot != 0) {
                    insert(slot);
                }
            }
        }
        return pages.reserve(slots.capacity());
    }

    /** Adds a group for a new key; returns -1 if the table is full. The first group always fits. */
    public long add(RowBytes key, RowBytes row) {
        if (count > mask / 4 * 3L && !grow()) {
            return -1;
        }
        int fixed = STATE + stateBytes;
        long group = pages.allocate(Math.addExact(fixed + key.length(), row.length()));
        if (group < 0) {
            return -1;
        }
        ByteBuffer page = pages.buffer(group);
        int at = Pages.offset(group);
        page.put(at + STATE, emptyState);
        page.putInt(at + KEY_LENGTH, key.length());
        page.putInt(at + ROW_LENGTH, row.length());
        page.put(at + fixed, key.array(), 0, key.length());
        page.put(at + fixed + key.length(), row.array(), 0, row.length());
        long hash = fingerprint.hash(key.array(), 0, key.length());
        insert((hash & ~ADDRESS_MASK) | (group + 1));
        count++;
        return group;
    }

    /** Returns a word of a group's state. */
    public long get(long group, int place) {
        return pages.buffer(group).getLong(Pages.offset(group) + STATE + place);
    }

    /** Sets a word of a group's state. */
    public void set(long group, int place, long value) {
        pages.buffer(group).putLong(Pages.offset(group) + STATE + place, value);
    }

    /** Adds an amount to a word of a group's state, and returns the sum. */
    public long increase(long group, int place, long amount) {
        ByteBuffer page = pages.buffer(group);
        int at = Pages.offset(group) + STATE + place;
        long sum = page.getLong(at) + amount;
        page.putLong(at, sum);
        return sum;
    }

    /** Returns the length of a variable-length value in a group's state, or 0 if it is unset. */
    public int valueLength(long group, int place) {
        return pages.buffer(group).getInt(Pages.offset(group) + STATE + place + 8);
    }

    /** Appends a variable-length value of a group's state to a buffer. */
    public void load(long group, int place, RowBytes into) {
        int length = valueLength(group, place);
        copy(get(group, place), 0, length, into);
    }

    /**
     * Sets a variable-length value in a group's state.
     *
     * @return false if the table is full, in which case nothing has changed; always true for the
     *     only group
     */
    public boolean store(long group, int place, byte[] from, int offset, int length) {
        ByteBuffer page = pages.buffer(group);
        int at = Pages.offset(group) + STATE + place;
        int room = page.getInt(at + 12);
        if (room < length) {
            // Double the capacity, so that abandoned space never exceeds the space in use.
            room = Math.max(length, (int) Math.min(2L * room, Integer.MAX_VALUE));
            // The only group may exceed the limit, since it could never fit otherwise.
            long value = pages.allocate(room, count == 1);
            if (value < 0) {
                return false;
            }
            page.putLong(at, value);
            page.putInt(at + 12, room);
        }
        page.putInt(at + 8, length);
        long value = page.getLong(at);
        pages.buffer(value).put(Pages.offset(value), from, offset, length);
        return true;
    }

    /** Appends a group's key to a buffer. */
    public void loadKey(long group, RowBytes into) {
        int length = pages.buffer(group).getInt(Pages.offset(group) + KEY_LENGTH);
        copy(group, STATE + stateBytes, length, into);
    }

    /** Appends the row that created a group to a buffer. */
    public void loadRow(long group, RowBytes into) {
        ByteBuffer page = pages.buffer(group);
        int key = page.getInt(Pages.offset(group) + KEY_LENGTH);
        int length = page.getInt(Pages.offset(group) + ROW_LENGTH);
        copy(group, STATE + stateBytes + key, length, into);
    }

    private void copy(long address, int offset, int length, RowBytes into) {
        int at = into.grow(length);
        pages.buffer(address).get(Pages.offset(address) + offset, into.array(), at, length);
    }

    /** A callback for groups. */
    public interface Visitor {
        /** Visits one group. */
        void visit(long group);
    }

    /** Visits all groups, in unspecified order. */
    public void visit(Visitor visitor) {
        long[] groups = new long[PREFETCHED];
        int place = 0;
        while (place <= mask) {
            int size = 0;
            for (; place <= mask && size < groups.length; place++) {
                if (slot(place) != 0) {
                    groups[size++] = group(slot(place));
                }
            }
            pages.prefetch(groups, size, STATE + stateBytes + 1);
            for (int i = 0; i < size; i++) {
                visitor.visit(groups[i]);
            }
        }
    }

    /** Removes all groups. */
    public void clear() {
        slotMemory.segment().fill((byte) 0);
        pages.clear();
        pages.reserve(slots.capacity());
        count = 0;
    }

    @Override
    public void close() {
        slotMemory.close();
        pages.close();
    }
}
