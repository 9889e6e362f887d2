/** Determines the columns and the forms of a key by which a table is searched. */
@NullMarked
package io.runink.compliance.table;

import org.jspecify.annotations.NullMarked;
