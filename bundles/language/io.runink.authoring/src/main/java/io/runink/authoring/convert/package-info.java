/** Converts contracts to and from the Open Data Contract Standard and other external formats. */
@NullMarked
package io.runink.authoring.convert;

import org.jspecify.annotations.NullMarked;
