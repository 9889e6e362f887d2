/**
 * Seeded randomness with which any row can be generated independently, and sampling of the rows to
 * make invalid or to copy keys from.
 */
@NullMarked
package io.runink.synth.random;

import org.jspecify.annotations.NullMarked;
