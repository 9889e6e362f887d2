/**
 * The recursive-descent parser for scenario files. It returns either scenarios with source
 * locations or all errors at once. Used by {@code ScenarioReader}, the formatter and the linter.
 */
@NullMarked
package io.runink.authoring.scenario.parser;

import org.jspecify.annotations.NullMarked;
