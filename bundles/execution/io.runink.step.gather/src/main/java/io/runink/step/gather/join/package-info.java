/** Joins: a hash join if the second input fits in memory, otherwise a sort-merge join on disk. */
@NullMarked
package io.runink.step.gather.join;

import org.jspecify.annotations.NullMarked;
