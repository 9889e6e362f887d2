/**
 * Creates rules from annotations, using the checks that installed plugins declare, and validates
 * their parameters.
 */
@NullMarked
package io.runink.authoring.contract.rule;

import org.jspecify.annotations.NullMarked;
