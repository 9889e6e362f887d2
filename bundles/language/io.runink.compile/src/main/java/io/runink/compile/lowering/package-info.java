/**
 * Lowers the typed flow to DAG nodes and edges, and inserts implicit steps. Runs only if earlier
 * stages found no errors.
 */
@NullMarked
package io.runink.compile.lowering;

import org.jspecify.annotations.NullMarked;
