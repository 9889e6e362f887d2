/** Supports the step functions that searches generate. */
@NullMarked
package io.runink.preview.function;

import org.jspecify.annotations.NullMarked;
