/** Staging and commit logic that the PostgreSQL and JDBC connectors share. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.relational;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
