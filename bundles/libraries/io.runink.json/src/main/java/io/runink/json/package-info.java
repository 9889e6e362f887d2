/** Canonical JSON for Runink's records. Equal values produce equal bytes, so they can be hashed. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.json;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
