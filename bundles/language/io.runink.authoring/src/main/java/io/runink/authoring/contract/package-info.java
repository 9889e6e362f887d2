/**
 * Compiles contract files in memory and builds contracts from their schemas and rules. Used by
 * {@code ContractReader} and {@code ContractLinter}.
 */
@NullMarked
package io.runink.authoring.contract;

import org.jspecify.annotations.NullMarked;
