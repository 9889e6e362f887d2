/** Derives the states of datasets, and brings outdated ones up to date. */
@NullMarked
package io.runink.refresh;

import org.jspecify.annotations.NullMarked;
