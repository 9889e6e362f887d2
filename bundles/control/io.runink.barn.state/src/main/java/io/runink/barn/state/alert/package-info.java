/** Describes runs in alerts. */
@NullMarked
package io.runink.barn.state.alert;

import org.jspecify.annotations.NullMarked;
