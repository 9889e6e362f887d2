/** The data that requires a particular version of the format. */
@NullMarked
package io.runink.barn.state.format;

import org.jspecify.annotations.NullMarked;
