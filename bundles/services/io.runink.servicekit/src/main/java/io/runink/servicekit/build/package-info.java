/** Builds a plugin's project with Maven, or only with the compiler if that suffices. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.build;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
