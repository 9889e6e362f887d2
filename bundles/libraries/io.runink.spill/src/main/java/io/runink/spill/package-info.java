/**
 * Data structures for checks and steps whose rows or keys may exceed memory: an external merge
 * sort, off-heap hash tables, and a key set and a queue that spill to disk.
 */
@Export
@Version("1.2.0")
@NullMarked
package io.runink.spill;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
