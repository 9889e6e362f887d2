package io.runink.ledger;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * The immutable state of an append-only Merkle tree in O(log n) hashes: the roots of its complete
 * subtrees.
 *
 * @param size the number of leaves
 * @param peaks the subtree roots in Base64, largest subtree first, one per set bit in the size
 */
public record Frontier(long size, List<String> peaks) {

    /** The tree with no leaves. */
    public static final Frontier EMPTY = new Frontier(0, List.of());

    public Frontier {
        peaks = List.copyOf(peaks);
        if (size < 0 || peaks.size() != Long.bitCount(size)) {
            throw new IllegalArgumentException(peaks.size() + " peaks of " + size + " leaves");
        }
    }

    /** Returns the tree with one more leaf. */
    public Frontier append(byte[] leaf) {
        byte[] hash = Merkle.leaf(leaf);
        List<String> grown = new ArrayList<>(peaks);
        for (long left = size; (left & 1) == 1; left >>= 1) {
            hash = Merkle.node(Base64.getDecoder().decode(grown.removeLast()), hash);
        }
        grown.add(Base64.getEncoder().encodeToString(hash));
        return new Frontier(size + 1, grown);
    }

    /** Returns the root hash. */
    public byte[] root() {
        if (peaks.isEmpty()) {
            return Merkle.empty();
        }
        byte[] hash = Base64.getDecoder().decode(peaks.getLast());
        for (int i = peaks.size() - 2; i >= 0; i--) {
            hash = Merkle.node(Base64.getDecoder().decode(peaks.get(i)), hash);
        }
        return hash;
    }
}
