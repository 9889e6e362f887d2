/** Summaries of past runs, from which retention and dataset states decide. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.service.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
