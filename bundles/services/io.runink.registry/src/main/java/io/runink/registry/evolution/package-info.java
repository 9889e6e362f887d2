/** Compares a contract with another version. */
@NullMarked
package io.runink.registry.evolution;

import org.jspecify.annotations.NullMarked;
