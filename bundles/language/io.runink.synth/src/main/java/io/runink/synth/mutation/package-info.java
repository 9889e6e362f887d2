/** Mutations, which change a valid row so that it violates exactly one rule, its label. */
@NullMarked
package io.runink.synth.mutation;

import org.jspecify.annotations.NullMarked;
