/** Reads sources from change logs. */
@NullMarked
package io.runink.slice.change;

import org.jspecify.annotations.NullMarked;
