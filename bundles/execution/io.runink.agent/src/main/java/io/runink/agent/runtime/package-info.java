/** Locks and builds runtimes with micromamba and pip, in sandboxes. */
@NullMarked
package io.runink.agent.runtime;

import org.jspecify.annotations.NullMarked;
