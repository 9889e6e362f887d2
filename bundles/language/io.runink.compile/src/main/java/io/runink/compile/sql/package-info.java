/** Reads the queries of SQL steps, and derives column lineage from DuckDB's plans. */
@NullMarked
package io.runink.compile.sql;

import org.jspecify.annotations.NullMarked;
