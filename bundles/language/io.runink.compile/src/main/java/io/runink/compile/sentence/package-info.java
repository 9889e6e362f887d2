/**
 * Binds natural-language sentences to steps, using the Cucumber expressions that steps declare.
 * Runs before the flow graph is built.
 */
@NullMarked
package io.runink.compile.sentence;

import org.jspecify.annotations.NullMarked;
