/** The commands {@code server}, {@code barn}, {@code nodes}, {@code doctor} and {@code open}. */
@NullMarked
package io.runink.cli.server;

import org.jspecify.annotations.NullMarked;
