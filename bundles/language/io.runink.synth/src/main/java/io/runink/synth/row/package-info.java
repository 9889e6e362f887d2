/** Generates valid rows column by column, and writes them as JSON or CSV. */
@NullMarked
package io.runink.synth.row;

import org.jspecify.annotations.NullMarked;
