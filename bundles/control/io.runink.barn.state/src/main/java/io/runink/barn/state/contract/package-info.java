/** The rules for recording, proposing and approving contract versions. */
@NullMarked
package io.runink.barn.state.contract;

import org.jspecify.annotations.NullMarked;
