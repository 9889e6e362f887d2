/** The digests of erased keys, as services store them and slices receive them. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.support.erasure;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
