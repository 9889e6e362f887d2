/**
 * Reads scenario settings other than the data flow, such as dependencies, timeouts, retries and
 * assertions.
 */
@NullMarked
package io.runink.compile.scenario;

import org.jspecify.annotations.NullMarked;
