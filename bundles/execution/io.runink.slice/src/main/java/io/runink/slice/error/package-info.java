/**
 * The slice's error codes and their conversion to user-facing problems. Used throughout the slice.
 */
@NullMarked
package io.runink.slice.error;

import org.jspecify.annotations.NullMarked;
