/** The rules that keep a task's effect from being repeated. */
@NullMarked
package io.runink.barn.state.task;

import org.jspecify.annotations.NullMarked;
