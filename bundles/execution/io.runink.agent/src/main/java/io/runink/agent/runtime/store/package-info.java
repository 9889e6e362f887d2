/** The runtimes that a node has built. */
@NullMarked
package io.runink.agent.runtime.store;

import org.jspecify.annotations.NullMarked;
