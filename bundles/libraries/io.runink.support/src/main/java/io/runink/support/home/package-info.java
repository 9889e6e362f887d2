/** The kinds of files in a home. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.support.home;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
