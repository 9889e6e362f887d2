/** The record of each dataset: what its rows contain, who uses it, and what has changed it. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.dataset;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
