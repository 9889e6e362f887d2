/**
 * Schema evolution: finds the changes between contract versions and rows that demonstrate them. The
 * logic is pure and is used by the CLI and the compiler.
 */
@NullMarked
package io.runink.evolution;

import org.jspecify.annotations.NullMarked;
