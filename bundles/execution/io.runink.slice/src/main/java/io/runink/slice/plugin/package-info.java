/**
 * Loads a slice's plugins and sets the memory limits of their checks and steps. Used while a
 * pipeline is assembled.
 */
@NullMarked
package io.runink.slice.plugin;

import org.jspecify.annotations.NullMarked;
