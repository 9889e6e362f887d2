/**
 * Grouped aggregation: groups in a hash table that spills to disk, and a state for each aggregate.
 */
@NullMarked
package io.runink.step.gather.aggregate;

import org.jspecify.annotations.NullMarked;
