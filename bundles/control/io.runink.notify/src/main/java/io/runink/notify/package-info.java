/** Detects late deployments, and delivers alerts with retries until they are accepted. */
@NullMarked
package io.runink.notify;

import org.jspecify.annotations.NullMarked;
