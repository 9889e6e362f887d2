/** Delivers lineage events to external catalogs, with retries. */
@NullMarked
package io.runink.lineage.delivery;

import org.jspecify.annotations.NullMarked;
