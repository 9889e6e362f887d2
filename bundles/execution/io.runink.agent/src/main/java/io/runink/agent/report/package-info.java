/** Run results: statistics, assertions, failure diagnosis, and events for listeners. */
@NullMarked
package io.runink.agent.report;

import org.jspecify.annotations.NullMarked;
