package io.runink.relational.commit;

/**
 * A constraint that involves other rows, and is checked after a batch is staged.
 *
 * @param broken the condition under which a staged row {@code s} violates it
 */
public record Lookup(String broken, Expected expected) {}
