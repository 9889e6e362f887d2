/** Finds, describes and starts workflows. */
@NullMarked
package io.runink.operations.workflow;

import org.jspecify.annotations.NullMarked;
