/**
 * Row batches: their schemas, assembly on the heap, zero-copy transfer and conversion to text. Used
 * by every package that handles rows.
 */
@NullMarked
package io.runink.slice.batch;

import org.jspecify.annotations.NullMarked;
