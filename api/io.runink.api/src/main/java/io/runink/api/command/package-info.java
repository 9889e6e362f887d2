/** The interface through which the launcher or a socket passes commands to a running kernel. */
@Export
@Version("1.2.0")
@NullMarked
package io.runink.api.command;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
