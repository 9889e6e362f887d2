/** The interface between the compiler and the tools that a task runs. */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.support.task;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
