/** Plans, which divide a DAG into slices, and their placement on agents. */
@Export
@Version("1.4.0")
@NullMarked
package io.runink.api.plan;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
