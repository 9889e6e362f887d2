package io.runink.agent.wire;

/**
 * Asks for the next bytes of a stream. Idempotent: whoever got no answer asks the same again.
 *
 * @param run whose stream it is
 * @param token of the attempt, so that no two mix their bytes
 * @param stream the place of an edge among the plan's lines, or {@link #OUTCOME}
 * @param offset of the first byte, which acknowledges all before it
 */
record Fetch(String run, long token, int stream, long offset) {

    /** The stream in which a node says how its guests ended. */
    static final int OUTCOME = -1;

    /** An answer that begins so has the bytes behind it; none if there are none yet. */
    static final byte BYTES = 0;

    /** The answer once all bytes were acknowledged. */
    static final byte END = 1;

    /** The same stream from its beginning: what it is known by. */
    Fetch first() {
        return at(0);
    }

    Fetch at(long other) {
        return new Fetch(run, token, stream, other);
    }
}
