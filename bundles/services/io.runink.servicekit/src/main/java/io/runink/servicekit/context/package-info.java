/** State and stores that service implementations share. Adapters do not use this package. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.context;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
