/** The run catalog: a disposable index of the history files, by month. */
@NullMarked
package io.runink.retention.catalog;

import org.jspecify.annotations.NullMarked;
