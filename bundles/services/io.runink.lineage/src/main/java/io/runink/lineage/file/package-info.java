/** The event files, one per run. */
@NullMarked
package io.runink.lineage.file;

import org.jspecify.annotations.NullMarked;
