/**
 * The formatter, linter and reference generator for the scenario language, exposed by {@code
 * ScenarioStyle}.
 */
@NullMarked
package io.runink.authoring.scenario.style;

import org.jspecify.annotations.NullMarked;
