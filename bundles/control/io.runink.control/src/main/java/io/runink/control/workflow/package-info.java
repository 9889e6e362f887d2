/** Starts the ready scenarios of workflows. */
@NullMarked
package io.runink.control.workflow;

import org.jspecify.annotations.NullMarked;
