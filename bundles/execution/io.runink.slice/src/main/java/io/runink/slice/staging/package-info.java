/** The files that a node and its engine tasks read and write, in a directory or a bucket. */
@NullMarked
package io.runink.slice.staging;

import org.jspecify.annotations.NullMarked;
