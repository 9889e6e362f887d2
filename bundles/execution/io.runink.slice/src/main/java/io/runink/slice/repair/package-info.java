/**
 * Replays rejected rows: locates them in the source by position, and repairs them before
 * validation.
 */
@NullMarked
package io.runink.slice.repair;

import org.jspecify.annotations.NullMarked;
