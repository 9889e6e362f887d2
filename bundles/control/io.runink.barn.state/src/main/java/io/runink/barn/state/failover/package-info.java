/** The rules by which runs move from a lost node to another. */
@NullMarked
package io.runink.barn.state.failover;

import org.jspecify.annotations.NullMarked;
