package io.runink.schedule;

import org.jspecify.annotations.Nullable;

/** A bit set of node numbers, so that sets of thousands can be intersected in a few steps. */
final class NodeSet {

    private final long[] words;

    NodeSet(int nodes) {
        this.words = new long[(nodes + Long.SIZE - 1) / Long.SIZE];
    }

    /** Returns a copy of a set with one more node; null is the empty set. */
    static NodeSet with(@Nullable NodeSet others, int node, int nodes) {
        NodeSet more = new NodeSet(nodes);
        if (others != null) {
            System.arraycopy(others.words, 0, more.words, 0, more.words.length);
        }
        more.put(node, true);
        return more;
    }

    int length() {
        return words.length;
    }

    /** Returns the bits of the 64 nodes that start at 64 times the index. */
    long word(int place) {
        return words[place];
    }

    boolean has(int node) {
        return (words[node / Long.SIZE] & bit(node)) != 0;
    }

    void put(int node, boolean in) {
        if (in) {
            words[node / Long.SIZE] |= bit(node);
        } else {
            words[node / Long.SIZE] &= ~bit(node);
        }
    }

    private static long bit(int node) {
        return 1L << (node % Long.SIZE);
    }
}
