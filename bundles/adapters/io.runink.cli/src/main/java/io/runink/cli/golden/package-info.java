/** {@code runi test}: runs scenarios on committed inputs, and prints the differences. */
@NullMarked
package io.runink.cli.golden;

import org.jspecify.annotations.NullMarked;
