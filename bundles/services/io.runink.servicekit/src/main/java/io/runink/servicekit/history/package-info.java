/** Summaries of the run history that are updated incrementally. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
