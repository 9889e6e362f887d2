package io.runink.ledger;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Merkle tree hashes of RFC 6962, section 2.1, and the verification of inclusion and consistency
 * proofs.
 */
public final class Merkle {

    /** Length of a SHA-256 hash in bytes. */
    public static final int HASH_BYTES = 32;

    /** Domain separation of leaves and nodes, against second-preimage attacks. */
    private static final byte LEAF = 0;

    private static final byte NODE = 1;

    private Merkle() {}

    /** Returns the root hash of an empty tree. */
    public static byte[] empty() {
        return sha256().digest();
    }

    /** Returns the hash of a leaf. */
    public static byte[] leaf(byte[] data) {
        MessageDigest digest = sha256();
        digest.update(LEAF);
        return digest.digest(data);
    }

    /** Returns the hash of an inner node, given the hashes of its subtrees. */
    public static byte[] node(byte[] left, byte[] right) {
        MessageDigest digest = sha256();
        digest.update(NODE);
        digest.update(left);
        return digest.digest(right);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }

    /**
     * Verifies that a leaf is in a tree at the given index (RFC 9162, section 2.1.3.2).
     *
     * @param leaf the leaf's hash
     * @param index the zero-based index of the leaf
     * @param size the number of leaves in the tree
     * @param root the tree's root hash
     * @param proof the sibling hashes, from the leaf upward
     */
    public static boolean included(
            byte[] leaf, long index, long size, byte[] root, List<byte[]> proof) {
        if (index < 0 || index >= size) {
            return false;
        }
        long at = index;
        long last = size - 1;
        byte[] hash = leaf;
        for (byte[] sibling : proof) {
            if (last == 0) {
                return false;
            }
            if ((at & 1) == 1 || at == last) {
                hash = node(sibling, hash);
                int skipped = Long.numberOfTrailingZeros(at);
                at >>= skipped;
                last >>= skipped;
            } else {
                hash = node(hash, sibling);
            }
            at >>= 1;
            last >>= 1;
        }
        return last == 0 && MessageDigest.isEqual(hash, root);
    }

    /**
     * Verifies that an earlier tree is a prefix of a later one (RFC 9162, section 2.1.4.2).
     *
     * @param earlier the number of leaves in the earlier tree, at least 1
     * @param size the number of leaves in the later tree, at least {@code earlier}
     * @param proof the proof from {@link Tree#consistency}
     */
    public static boolean consistent(
            long earlier, byte[] earlierRoot, long size, byte[] root, List<byte[]> proof) {
        if (earlier < 1 || earlier > size) {
            return false;
        }
        if (earlier == size) {
            return proof.isEmpty() && MessageDigest.isEqual(earlierRoot, root);
        }
        Deque<byte[]> path = new ArrayDeque<>(proof);
        if (Long.bitCount(earlier) == 1) {
            path.addFirst(earlierRoot);
        }
        if (path.isEmpty()) {
            return false;
        }
        int skipped = Long.numberOfTrailingZeros(earlier);
        long at = (earlier - 1) >> skipped;
        long last = (size - 1) >> skipped;
        byte[] old = path.removeFirst();
        byte[] now = old;
        for (byte[] sibling : path) {
            if (last == 0) {
                return false;
            }
            if ((at & 1) == 1 || at == last) {
                old = node(sibling, old);
                now = node(sibling, now);
                int over = Long.numberOfTrailingZeros(at);
                at >>= over;
                last >>= over;
            } else {
                now = node(now, sibling);
            }
            at >>= 1;
            last >>= 1;
        }
        return last == 0
                && MessageDigest.isEqual(old, earlierRoot)
                && MessageDigest.isEqual(now, root);
    }
}
