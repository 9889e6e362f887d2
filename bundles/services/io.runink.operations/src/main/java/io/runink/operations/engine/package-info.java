/** Looks up, tests and suggests distributed engines. */
@NullMarked
package io.runink.operations.engine;

import org.jspecify.annotations.NullMarked;
