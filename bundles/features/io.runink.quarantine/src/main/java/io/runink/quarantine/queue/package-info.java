/** Reads dead-letter queues, and records which of their rows are resolved. */
@NullMarked
package io.runink.quarantine.queue;

import org.jspecify.annotations.NullMarked;
