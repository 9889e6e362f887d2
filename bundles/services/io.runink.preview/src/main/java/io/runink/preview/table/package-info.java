/** Selects the tables of a replication. */
@NullMarked
package io.runink.preview.table;

import org.jspecify.annotations.NullMarked;
