/** Options, schema changes and load modes of sinks that write tables. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.relational.table;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
