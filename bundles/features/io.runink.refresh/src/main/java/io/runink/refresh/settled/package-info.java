/**
 * Finds the past partitions that need no evaluation, because they are current and cannot affect any
 * other state. It defines no state: whatever is in doubt is left to the rules.
 */
@NullMarked
package io.runink.refresh.settled;

import org.jspecify.annotations.NullMarked;
