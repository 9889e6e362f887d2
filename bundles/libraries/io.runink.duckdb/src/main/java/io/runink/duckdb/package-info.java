/**
 * Sandboxed DuckDB for the SQL step and the SQL check. It accepts Arrow batches and returns the
 * result of one SELECT as Arrow batches. It has limits on memory, threads and scratch space, and no
 * access to other files, the network or extensions.
 */
@Export
@Version("1.2.0")
@NullMarked
package io.runink.duckdb;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
