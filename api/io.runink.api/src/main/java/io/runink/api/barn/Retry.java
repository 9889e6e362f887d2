package io.runink.api.barn;

import java.time.Instant;

/**
 * The next attempt of a run.
 *
 * @param run a new id
 * @param notBefore when it may start
 */
public record Retry(String run, Instant notBefore) {}
