/** Compares the rows that a pipeline would write with those in its targets. */
@NullMarked
package io.runink.delivery.verify;

import org.jspecify.annotations.NullMarked;
