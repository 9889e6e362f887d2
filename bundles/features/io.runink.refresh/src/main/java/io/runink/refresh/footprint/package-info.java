/** Finds which datasets and partitions a pipeline uses, and what their records say. */
@NullMarked
package io.runink.refresh.footprint;

import org.jspecify.annotations.NullMarked;
