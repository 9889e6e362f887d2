/**
 * {@code runi plugin new} and {@code dev}: generates plugin projects from the bundled templates,
 * and rebuilds them on every change.
 */
@NullMarked
package io.runink.cli.plugin.project;

import org.jspecify.annotations.NullMarked;
