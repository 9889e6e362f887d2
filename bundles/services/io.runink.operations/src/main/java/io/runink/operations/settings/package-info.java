/** Applies settings, engines, plugins and trusted certificates to all nodes of a cluster. */
@NullMarked
package io.runink.operations.settings;

import org.jspecify.annotations.NullMarked;
