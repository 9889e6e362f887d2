/**
 * Compiles a scenario and its contracts to a DAG in stages, and provides this as a service to other
 * bundles.
 */
@NullMarked
package io.runink.compile;

import org.jspecify.annotations.NullMarked;
