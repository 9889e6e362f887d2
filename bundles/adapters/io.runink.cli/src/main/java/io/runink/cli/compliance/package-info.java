/** The {@code compliance} command and its screens. */
@NullMarked
package io.runink.cli.compliance;

import org.jspecify.annotations.NullMarked;
