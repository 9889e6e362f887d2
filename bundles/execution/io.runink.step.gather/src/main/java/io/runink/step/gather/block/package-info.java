/** Compressed blocks of columns, on which sorts and joins work without encoding rows. */
@NullMarked
package io.runink.step.gather.block;

import org.jspecify.annotations.NullMarked;
