/** Resolves {@code @source(ref=…)} to the dataset that another scenario writes. */
@NullMarked
package io.runink.compile.reference;

import org.jspecify.annotations.NullMarked;
