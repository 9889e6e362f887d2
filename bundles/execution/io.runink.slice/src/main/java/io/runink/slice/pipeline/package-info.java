/**
 * The plumbing between nodes: stages that consume batches, inlets that supply them, edges to other
 * slices, and counters. The nodes are built on top of it.
 */
@NullMarked
package io.runink.slice.pipeline;

import org.jspecify.annotations.NullMarked;
