/** Support for writing several tables in one transaction. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.relational.group;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
