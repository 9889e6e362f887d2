/** Derives pipelines and datasets from the Barn, the run history, DAGs and lineage. */
@NullMarked
package io.runink.lineage.catalog;

import org.jspecify.annotations.NullMarked;
