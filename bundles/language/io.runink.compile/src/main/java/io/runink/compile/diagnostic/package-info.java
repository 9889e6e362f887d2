/** Compile errors and their source locations. Used by every stage. */
@NullMarked
package io.runink.compile.diagnostic;

import org.jspecify.annotations.NullMarked;
