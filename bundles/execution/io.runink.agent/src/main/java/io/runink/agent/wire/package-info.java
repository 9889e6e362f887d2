/**
 * Transfers the data of edges between nodes over their mutual TLS link. The consumer's agent pulls
 * it from the producer's agent as fast as the consuming slice reads.
 */
@NullMarked
package io.runink.agent.wire;

import org.jspecify.annotations.NullMarked;
