/** Reads datasets through generated pipelines, so that only slices parse files. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.dataset;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
