/** Tracks the outputs that are being published. */
@NullMarked
package io.runink.barn.state.output;

import org.jspecify.annotations.NullMarked;
