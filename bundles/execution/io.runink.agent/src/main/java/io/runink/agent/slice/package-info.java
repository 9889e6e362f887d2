/** Slice processes: launching, the warm pool, and the state of running slices. */
@NullMarked
package io.runink.agent.slice;

import org.jspecify.annotations.NullMarked;
