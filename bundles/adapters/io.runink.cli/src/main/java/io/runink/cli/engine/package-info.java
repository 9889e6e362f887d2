/** The command {@code engine}. */
@NullMarked
package io.runink.cli.engine;

import org.jspecify.annotations.NullMarked;
