/** The commands {@code policy}, {@code log}, {@code secrets} and {@code whoami}. */
@NullMarked
package io.runink.cli.access;

import org.jspecify.annotations.NullMarked;
