/** Generates contracts and scenarios for existing datasets. */
@NullMarked
package io.runink.scaffold;

import org.jspecify.annotations.NullMarked;
