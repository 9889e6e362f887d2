/** The outcome of deciding a command: records, or one of the Barn's errors. */
@NullMarked
package io.runink.barn.state.decision;

import org.jspecify.annotations.NullMarked;
