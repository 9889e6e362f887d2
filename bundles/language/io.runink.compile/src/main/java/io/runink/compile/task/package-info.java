/** Checks {@code @task} tags, and lowers them to sources. */
@NullMarked
package io.runink.compile.task;

import org.jspecify.annotations.NullMarked;
