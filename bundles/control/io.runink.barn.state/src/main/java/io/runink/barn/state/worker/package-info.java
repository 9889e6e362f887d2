/** The rights of restricted workers. */
@NullMarked
package io.runink.barn.state.worker;

import org.jspecify.annotations.NullMarked;
