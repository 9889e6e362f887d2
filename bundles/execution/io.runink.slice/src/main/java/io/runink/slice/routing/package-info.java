/**
 * Handles a node's output: validates the rows if the node enforces its contract, then routes them
 * downstream. Used by sources, steps, functions and commands.
 */
@NullMarked
package io.runink.slice.routing;

import org.jspecify.annotations.NullMarked;
