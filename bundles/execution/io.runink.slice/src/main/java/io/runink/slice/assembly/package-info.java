/**
 * Assembles the pipeline of a slice from its claim: one stage per node, wired to the downstream
 * stages and edges. Runs once, before any rows are read.
 */
@NullMarked
package io.runink.slice.assembly;

import org.jspecify.annotations.NullMarked;
