/** Recorded contract versions, and the approval of changes that weaken a mask. */
@NullMarked
package io.runink.registry.contract;

import org.jspecify.annotations.NullMarked;
