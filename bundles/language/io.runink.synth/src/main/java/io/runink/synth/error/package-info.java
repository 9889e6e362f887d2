/** The error codes of this module, which all of its other packages use. */
@NullMarked
package io.runink.synth.error;

import org.jspecify.annotations.NullMarked;
