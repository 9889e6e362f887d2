/** The string forms of typed values: which strings are valid, and how ordered values compare. */
@NullMarked
package io.runink.synth.value;

import org.jspecify.annotations.NullMarked;
