/** The error codes of this module. */
@NullMarked
package io.runink.control.error;

import org.jspecify.annotations.NullMarked;
