/** Starts, lists and describes runs. */
@NullMarked
package io.runink.operations.run;

import org.jspecify.annotations.NullMarked;
