/** The {@code sql} step, which runs a query in DuckDB. */
@NullMarked
package io.runink.step.sql;

import org.jspecify.annotations.NullMarked;
