/** Forwards calls that need the master key from workers to voting nodes. */
@NullMarked
package io.runink.operations.forward;

import org.jspecify.annotations.NullMarked;
