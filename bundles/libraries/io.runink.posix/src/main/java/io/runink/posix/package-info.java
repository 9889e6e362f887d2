/** The few system calls that the JDK does not expose. Requires Linux with glibc. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.posix;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
