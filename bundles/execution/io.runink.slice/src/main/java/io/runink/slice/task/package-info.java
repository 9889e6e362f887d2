/** Calls the task of a run, in step with the Barn's record of it. */
@NullMarked
package io.runink.slice.task;

import org.jspecify.annotations.NullMarked;
