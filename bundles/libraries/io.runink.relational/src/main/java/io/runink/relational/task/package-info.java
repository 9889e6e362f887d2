/** The {@code sql} task and waiting for a query, for all SQL databases. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.relational.task;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
