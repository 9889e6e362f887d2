/** Pure functions that determine which rules still hold after a step. */
@NullMarked
package io.runink.evolution.flow;

import org.jspecify.annotations.NullMarked;
