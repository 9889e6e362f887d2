/** Generates the files that run an existing dbt project. */
@NullMarked
package io.runink.preview.dbt;

import org.jspecify.annotations.NullMarked;
