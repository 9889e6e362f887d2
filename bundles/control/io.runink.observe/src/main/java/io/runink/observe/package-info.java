/** Observability: Prometheus metrics for servers, and structured logs for every process. */
@NullMarked
package io.runink.observe;

import org.jspecify.annotations.NullMarked;
