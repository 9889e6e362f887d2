/** File access that reports failures with error codes. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.servicekit.file;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
