/** Interfaces for tasks, which are sources with an effect outside of a run's commit. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.spi.task;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
