/**
 * Looks up the contracts available to a scenario, and compares their columns wherever rows pass
 * from one contract to another.
 */
@NullMarked
package io.runink.compile.contract;

import org.jspecify.annotations.NullMarked;
