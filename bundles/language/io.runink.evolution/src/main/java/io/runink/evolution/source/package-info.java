/** Pure functions that write contracts as Java records. */
@NullMarked
package io.runink.evolution.source;

import org.jspecify.annotations.NullMarked;
