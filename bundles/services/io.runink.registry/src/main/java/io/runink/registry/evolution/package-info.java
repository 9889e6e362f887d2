/** Compares a contract with another version, or with data. */
@NullMarked
package io.runink.registry.evolution;

import org.jspecify.annotations.NullMarked;
