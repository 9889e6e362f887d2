/** Decides and applies the changes of workflows. */
@NullMarked
package io.runink.barn.state.workflow;

import org.jspecify.annotations.NullMarked;
