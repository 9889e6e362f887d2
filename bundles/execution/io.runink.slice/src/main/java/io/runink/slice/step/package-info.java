/**
 * Built-in steps and plugin steps. They receive batches from the pipeline and pass their results to
 * routing.
 */
@NullMarked
package io.runink.slice.step;

import org.jspecify.annotations.NullMarked;
