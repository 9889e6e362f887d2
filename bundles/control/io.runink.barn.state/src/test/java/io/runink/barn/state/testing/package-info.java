/** An in-memory Barn and sample commands for any module's tests. Not part of the distribution. */
@NullMarked
package io.runink.barn.state.testing;

import org.jspecify.annotations.NullMarked;
