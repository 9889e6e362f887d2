/** Binds requests and triggers to the connections and parameters of a herd. */
@NullMarked
package io.runink.control.binding;

import org.jspecify.annotations.NullMarked;
