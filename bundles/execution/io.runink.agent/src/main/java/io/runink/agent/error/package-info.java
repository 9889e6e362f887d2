/** The error codes for failures during the execution of a run. */
@NullMarked
package io.runink.agent.error;

import org.jspecify.annotations.NullMarked;
