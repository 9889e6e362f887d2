/**
 * The wire between nodes: bytes of edges whose slices work on two nodes, by the nodes' mutual TLS.
 * The agent of the consumer asks that of the producer for them, as fast as its slice reads.
 */
@NullMarked
package io.runink.agent.wire;

import org.jspecify.annotations.NullMarked;
