/** Reads a dataset's JSON objects as rows, column by column, without copying values if possible. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.json.rows;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
