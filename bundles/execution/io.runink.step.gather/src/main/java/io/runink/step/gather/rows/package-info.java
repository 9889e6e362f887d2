/** Helpers shared by these steps: column lookup, key pairing and output batching. */
@NullMarked
package io.runink.step.gather.rows;

import org.jspecify.annotations.NullMarked;
