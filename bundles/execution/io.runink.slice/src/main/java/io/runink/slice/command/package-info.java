/**
 * External commands: a program that runs next to the slice receives a step's rows and writes back
 * the results, as an Arrow IPC stream or as JSON lines. Implements {@code command} steps.
 */
@NullMarked
package io.runink.slice.command;

import org.jspecify.annotations.NullMarked;
