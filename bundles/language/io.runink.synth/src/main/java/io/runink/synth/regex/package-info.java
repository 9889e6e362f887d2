/** Compiles regular expressions to a DFA whose strings the generators can count and enumerate. */
@NullMarked
package io.runink.synth.regex;

import org.jspecify.annotations.NullMarked;
