/** Digests of source files, computed concurrently with reading. */
@NullMarked
package io.runink.slice.digest;

import org.jspecify.annotations.NullMarked;
