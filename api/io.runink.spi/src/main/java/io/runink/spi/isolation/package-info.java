/** Interfaces for starting slices and for probing a machine's isolation support. */
@Export
@Version("1.4.0")
@NullMarked
package io.runink.spi.isolation;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
