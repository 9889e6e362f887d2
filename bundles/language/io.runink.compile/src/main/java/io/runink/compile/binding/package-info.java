/**
 * Resolves the step names, contract names and dataset URIs in tags, and validates arguments against
 * plugin declarations. Runs before the contracts of edges are known.
 */
@NullMarked
package io.runink.compile.binding;

import org.jspecify.annotations.NullMarked;
