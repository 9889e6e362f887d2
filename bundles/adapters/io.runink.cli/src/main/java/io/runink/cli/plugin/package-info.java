/** The commands {@code plugin} and {@code config}. */
@NullMarked
package io.runink.cli.plugin;

import org.jspecify.annotations.NullMarked;
