package io.runink.ledger;

import java.util.ArrayList;
import java.util.List;

/**
 * A complete in-memory Merkle tree for generating proofs. It stores 64 bytes of hashes per leaf.
 */
public final class Tree {

    /** The roots of the complete subtrees by level: those with 1 leaf, 2 leaves, 4, and so on. */
    private final List<List<byte[]>> levels = new ArrayList<>();

    /** Adds a leaf. */
    public void append(byte[] leaf) {
        byte[] hash = Merkle.leaf(leaf);
        for (int level = 0; ; level++) {
            if (level == levels.size()) {
                levels.add(new ArrayList<>());
            }
            List<byte[]> row = levels.get(level);
            row.add(hash);
            if (row.size() % 2 == 1) {
                return;
            }
            hash = Merkle.node(row.get(row.size() - 2), hash);
        }
    }

    /** Returns the number of leaves. */
    public int size() {
        return levels.isEmpty() ? 0 : levels.getFirst().size();
    }

    /** Returns the root hash over the first {@code size} leaves. */
    public byte[] root(int size) {
        return size == 0 ? Merkle.empty() : hash(0, size);
    }

    /** Returns the proof that a leaf is in the tree of the first {@code size} leaves. */
    public List<byte[]> inclusion(int index, int size) {
        if (index < 0 || index >= size || size > size()) {
            throw new IndexOutOfBoundsException("leaf " + index + " of " + size);
        }
        List<byte[]> proof = new ArrayList<>();
        int from = 0;
        int to = size;
        while (to - from > 1) {
            int middle = from + split(to - from);
            if (index < middle) {
                proof.addFirst(hash(middle, to));
                to = middle;
            } else {
                proof.addFirst(hash(from, middle));
                from = middle;
            }
        }
        return proof;
    }

    /** Returns the proof that the earlier tree is a prefix of the later one. */
    public List<byte[]> consistency(int earlier, int size) {
        if (earlier < 1 || earlier > size || size > size()) {
            throw new IndexOutOfBoundsException(earlier + " leaves of " + size);
        }
        List<byte[]> proof = new ArrayList<>();
        int from = 0;
        int to = size;
        while (to != earlier) {
            int middle = from + split(to - from);
            if (earlier <= middle) {
                proof.addFirst(hash(middle, to));
                to = middle;
            } else {
                proof.addFirst(hash(from, middle));
                from = middle;
            }
        }
        // Omit the subtree if it is the entire earlier tree, whose root the verifier knows.
        if (from > 0) {
            proof.addFirst(hash(from, to));
        }
        return proof;
    }

    /** Returns the root hash over a range of leaves, which must be aligned like a subtree. */
    private byte[] hash(int from, int to) {
        int count = to - from;
        if (Integer.bitCount(count) == 1) {
            return levels.get(Integer.numberOfTrailingZeros(count)).get(from / count);
        }
        int middle = from + split(count);
        return Merkle.node(hash(from, middle), hash(middle, to));
    }

    /** Returns the largest power of two that is less than the count. */
    private static int split(int count) {
        return Integer.highestOneBit(count - 1);
    }
}
