/**
 * Executes the work of a slice on an engine: splits its sources into parts, evaluates them until
 * they agree on boundaries and keys, aggregates their results, and forwards their rows.
 */
@NullMarked
package io.runink.slice.engine;

import org.jspecify.annotations.NullMarked;
