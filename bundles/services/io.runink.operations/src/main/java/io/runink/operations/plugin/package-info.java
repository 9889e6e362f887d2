/** Describes connectors and compares builds of plugins. */
@NullMarked
package io.runink.operations.plugin;

import org.jspecify.annotations.NullMarked;
