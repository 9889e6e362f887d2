/** Calls that a worker forwards to a node with the master key. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.service.forward;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
