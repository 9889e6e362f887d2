/** Reads datasets in external systems: splits are read in parallel and forwarded in split order. */
@NullMarked
package io.runink.slice.split;

import org.jspecify.annotations.NullMarked;
