package io.runink.agent.wire;

/**
 * A request for the next bytes of a stream. Idempotent, so it can be repeated after a timeout.
 *
 * @param run the ID of the stream's run
 * @param token the attempt's fencing token, which separates the streams of different attempts
 * @param stream the index of an edge in the plan's lines, or {@link #OUTCOME}
 * @param offset the position of the first byte, which acknowledges all earlier bytes
 */
record FetchRequest(String run, long token, int stream, long offset) {

    /** The stream in which a node reports the outcome of its guests. */
    static final int OUTCOME = -1;

    /** The first byte of a response that carries data. The data is empty if none is ready. */
    static final byte BYTES = 0;

    /** The response after all bytes have been acknowledged. */
    static final byte END = 1;

    /** Returns the request for offset 0, which identifies the stream. */
    FetchRequest first() {
        return at(0);
    }

    FetchRequest at(long other) {
        return new FetchRequest(run, token, stream, other);
    }
}
