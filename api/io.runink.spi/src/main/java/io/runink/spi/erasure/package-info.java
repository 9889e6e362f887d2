/** Interfaces for connectors that can find and delete the rows of a person in a table. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.spi.erasure;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
