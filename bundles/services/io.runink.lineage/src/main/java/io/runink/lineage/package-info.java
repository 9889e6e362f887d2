/** Converts runs to OpenLineage events. */
@NullMarked
package io.runink.lineage;

import org.jspecify.annotations.NullMarked;
