/** Cluster membership: this node's offer to runs, heartbeats, and detection of lost nodes. */
@NullMarked
package io.runink.control.node;

import org.jspecify.annotations.NullMarked;
