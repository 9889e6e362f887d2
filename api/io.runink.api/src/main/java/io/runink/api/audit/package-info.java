/** Audits of a scenario and its contracts against sample data. */
@Export
@Version("1.2.0")
@NullMarked
package io.runink.api.audit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
