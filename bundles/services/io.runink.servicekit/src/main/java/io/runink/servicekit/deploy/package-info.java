/** The checks and requests that all services which deploy or start pipelines share. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.deploy;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
