/** Describes and draws a DAG and its plan. */
@NullMarked
package io.runink.registry.explain;

import org.jspecify.annotations.NullMarked;
