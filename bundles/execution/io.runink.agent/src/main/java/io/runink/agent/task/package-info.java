/** Keeps the Barn's record of a run's task, and executes the built-in {@code wait} task. */
@NullMarked
package io.runink.agent.task;

import org.jspecify.annotations.NullMarked;
