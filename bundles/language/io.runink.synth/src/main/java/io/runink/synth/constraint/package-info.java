/**
 * Constraints on single values, parsed from contract rules. Generators satisfy them, and mutations
 * violate them.
 */
@NullMarked
package io.runink.synth.constraint;

import org.jspecify.annotations.NullMarked;
