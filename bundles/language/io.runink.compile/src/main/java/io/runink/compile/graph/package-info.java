/**
 * A scenario's data flow graph: sources, steps and sinks in topological order, with edge
 * conditions.
 */
@NullMarked
package io.runink.compile.graph;

import org.jspecify.annotations.NullMarked;
