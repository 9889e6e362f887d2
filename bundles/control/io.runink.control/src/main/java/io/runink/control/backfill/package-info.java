/** Starts the runs of backfills. */
@NullMarked
package io.runink.control.backfill;

import org.jspecify.annotations.NullMarked;
