/** Compares the output of a run with committed rows. */
@NullMarked
package io.runink.audit.golden;

import org.jspecify.annotations.NullMarked;
