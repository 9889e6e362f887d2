/** Finds, watches and releases the consumers of change logs. */
@NullMarked
package io.runink.consumers;

import org.jspecify.annotations.NullMarked;
