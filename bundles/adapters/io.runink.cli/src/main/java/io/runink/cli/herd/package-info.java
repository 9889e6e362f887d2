/** The command {@code herd}. */
@NullMarked
package io.runink.cli.herd;

import org.jspecify.annotations.NullMarked;
