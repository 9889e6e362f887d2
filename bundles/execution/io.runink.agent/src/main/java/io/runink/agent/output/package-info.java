/** Stages, locks and publishes output files, and locates them after the home has moved. */
@NullMarked
package io.runink.agent.output;

import org.jspecify.annotations.NullMarked;
