/** Atomic file writes, SHA-256 digests and TLS trust, for the kernel process and slices. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.support;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
