/** The coordinator of the two-phase commit of outputs, its retries, and recovery after a crash. */
@NullMarked
package io.runink.agent.commit;

import org.jspecify.annotations.NullMarked;
