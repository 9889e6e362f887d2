/** Stages the rows of a run, and commits them to their tables. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.relational.commit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
