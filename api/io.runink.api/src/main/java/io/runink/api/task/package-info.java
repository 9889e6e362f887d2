/** The state of tasks in the Barn, and the decisions that change it. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.api.task;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
