/** Reads parameter declarations, and checks where placeholders are used. */
@NullMarked
package io.runink.compile.parameter;

import org.jspecify.annotations.NullMarked;
