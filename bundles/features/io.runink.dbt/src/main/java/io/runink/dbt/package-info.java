/** Checks dbt tasks, and generates the files that run a dbt project. */
@NullMarked
package io.runink.dbt;

import org.jspecify.annotations.NullMarked;
