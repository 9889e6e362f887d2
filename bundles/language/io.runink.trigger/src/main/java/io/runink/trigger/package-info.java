/**
 * Determines when deployments are due, following the rules for clock changes in {@code
 * docs/guides/scheduling.md}.
 */
@NullMarked
package io.runink.trigger;

import org.jspecify.annotations.NullMarked;
