/**
 * The life cycle of the sandboxed slice process: it waits for a claim, builds a pipeline, moves all
 * rows through it, and commits or aborts its output.
 */
@NullMarked
package io.runink.slice;

import org.jspecify.annotations.NullMarked;
