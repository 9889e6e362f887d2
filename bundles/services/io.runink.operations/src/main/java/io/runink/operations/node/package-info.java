/** Describes nodes and checks their machines. */
@NullMarked
package io.runink.operations.node;

import org.jspecify.annotations.NullMarked;
