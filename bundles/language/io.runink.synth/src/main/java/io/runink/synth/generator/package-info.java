/**
 * Value generators by type. Each provides the values that satisfy all constraints of a column, and
 * their edge cases.
 */
@NullMarked
package io.runink.synth.generator;

import org.jspecify.annotations.NullMarked;
