/**
 * Type checking: determines the contract of every edge, infers unspecified contracts, and rejects
 * mismatches. Runs after name resolution.
 */
@NullMarked
package io.runink.compile.typing;

import org.jspecify.annotations.NullMarked;
