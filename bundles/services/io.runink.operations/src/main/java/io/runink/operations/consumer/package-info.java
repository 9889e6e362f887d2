/** Finds, watches and releases the consumers of change logs. */
@NullMarked
package io.runink.operations.consumer;

import org.jspecify.annotations.NullMarked;
