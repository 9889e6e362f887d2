/**
 * Constraints over several columns of a row, and a local search that changes values until a row
 * satisfies or violates one. Called for each row.
 */
@NullMarked
package io.runink.synth.solver;

import org.jspecify.annotations.NullMarked;
