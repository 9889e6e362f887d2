package io.runink.quarantine.queue;

import io.runink.service.quarantine.DeadLetter;

/**
 * A line of a dead-letter queue.
 *
 * @param row its number, from 1
 * @param text as it is stored
 */
public record RejectedRow(long row, String text, DeadLetter letter) {

    /** See {@link DeadLetter#parse}. */
    public static RejectedRow of(long row, String text) {
        return new RejectedRow(row, text, DeadLetter.parse(text));
    }
}
