package io.runink.api.log;

import java.io.IOException;
import java.util.List;

/**
 * The ordered log of all Barn decisions, permitted or denied, stored as the leaves of a Merkle
 * tree. Each entry is one line of JSON, in which users appear only as keyed digests.
 */
public interface DecisionLog {

    /**
     * The head of the log at a point in time.
     *
     * @param size the number of entries
     * @param checkpoint the size and root hash, as a C2SP signed note
     * @param key the verification key: {@code name+id+key}
     */
    record Head(long size, String checkpoint, String key) {}

    /**
     * A signature.
     *
     * @param key the verification key: {@code name+id+key}
     */
    record Signature(String key, byte[] bytes) {}

    /** Receives log entries. */
    interface Reader {
        /** Receives the entry at a zero-based index. */
        void take(long index, byte[] entry) throws IOException;
    }

    /** Returns the current head. */
    Head head();

    /** Returns the number of entries. Unlike {@link #head}, it requires no signing key. */
    default long size() {
        return head().size();
    }

    /** Returns the verification keys of all evidence of this Barn, including former keys. */
    default List<String> keys() {
        return List.of(head().key());
    }

    /** Replaces the signing key. {@link #keys} retains the former one. */
    default void rotate() {
        throw new UnsupportedOperationException("this log cannot replace its key");
    }

    /**
     * Reads the first entries, in order.
     *
     * @param size the size from a head
     * @throws io.runink.api.error.RuninkException if no reachable node has all of them
     */
    void read(long size, Reader reader) throws IOException;

    /**
     * Signs a message as DSSE specifies, with the Ed25519 key that signs heads. {@link Head#key}
     * verifies the signature.
     *
     * @param type the message's media type
     */
    default byte[] sign(String type, byte[] message) {
        throw new UnsupportedOperationException("this log has no key");
    }

    /** Signs like {@link #sign}, and returns the signature with the key that verifies it. */
    default Signature signature(String type, byte[] message) {
        return new Signature(head().key(), sign(type, message));
    }

    /** Returns the digest that represents a user in entries. */
    String digest(String user);
}
