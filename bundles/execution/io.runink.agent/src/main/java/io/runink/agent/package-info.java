/** The agent, which executes assignments, and its OSGi components. */
@NullMarked
package io.runink.agent;

import org.jspecify.annotations.NullMarked;
