/** Placement without a shared workspace, and work that waits for a lost node. */
@NullMarked
package io.runink.control.failover;

import org.jspecify.annotations.NullMarked;
