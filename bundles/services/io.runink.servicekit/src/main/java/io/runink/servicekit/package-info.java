/** Service lookup and access control, which all services share. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
