/** Relates the partitions of pipelines that write and read the same datasets. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.support.partition;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
