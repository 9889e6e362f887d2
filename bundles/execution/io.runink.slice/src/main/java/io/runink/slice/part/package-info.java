/**
 * The input of an engine task: a part of one source, in files that the task opens by path, and the
 * keys that it shares with other parts. Used while a task's pipeline is built.
 */
@NullMarked
package io.runink.slice.part;

import org.jspecify.annotations.NullMarked;
