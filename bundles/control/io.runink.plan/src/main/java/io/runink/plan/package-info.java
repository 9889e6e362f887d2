/**
 * Splits a DAG into slices along trust boundaries, fusing steps where that is safe. The logic is
 * pure, and {@code PlannerComponent} provides it as a service.
 */
@NullMarked
package io.runink.plan;

import org.jspecify.annotations.NullMarked;
