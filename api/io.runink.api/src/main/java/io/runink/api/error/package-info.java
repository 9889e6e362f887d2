/** Coded problems: what went wrong, where, and what to do about it. */
@Export
@PluginApi
@Version("1.3.0")
@NullMarked
package io.runink.api.error;

import io.runink.api.surface.PluginApi;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
