/**
 * Validates rows against their contract: the cast, type rules, record rules and keyed rules, then
 * the actions of violated rules, and finally dataset rules. Called by the output of every node that
 * enforces a contract.
 */
@NullMarked
package io.runink.slice.validation;

import org.jspecify.annotations.NullMarked;
