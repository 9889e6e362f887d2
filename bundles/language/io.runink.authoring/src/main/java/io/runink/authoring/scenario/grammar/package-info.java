/**
 * Defines the scenario language: keywords, blocks, and tags with their arguments. The parser
 * validates against these definitions, and the reference is generated from them.
 */
@NullMarked
package io.runink.authoring.scenario.grammar;

import org.jspecify.annotations.NullMarked;
