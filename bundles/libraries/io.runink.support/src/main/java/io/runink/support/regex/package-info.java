/** A parser of RE2's regular expression syntax. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.support.regex;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
