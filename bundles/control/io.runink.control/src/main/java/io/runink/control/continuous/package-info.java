/** Decides when the runs of continuous deployments start and stop. */
@NullMarked
package io.runink.control.continuous;

import org.jspecify.annotations.NullMarked;
