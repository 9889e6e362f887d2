/** Calls that a worker forwards to a node with the master key. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.forward;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
