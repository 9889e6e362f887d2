/** Supervises one run: its processes, their order and deadlines, up to its commit. */
@NullMarked
package io.runink.agent.run;

import org.jspecify.annotations.NullMarked;
