/** Coordinates runs: plans and places them, waits for them to end, and publishes held runs. */
@NullMarked
package io.runink.control;

import org.jspecify.annotations.NullMarked;
