/** Applies a project to its herd in one step, and rolls it back. */
@NullMarked
package io.runink.delivery.project;

import org.jspecify.annotations.NullMarked;
