/** Sinks, whose output is staged first and then committed or aborted as the agent decides. */
@NullMarked
package io.runink.slice.sink;

import org.jspecify.annotations.NullMarked;
