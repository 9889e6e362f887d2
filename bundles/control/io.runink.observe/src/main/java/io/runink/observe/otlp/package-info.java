/** Sends run traces and metrics to a collector over the OpenTelemetry Protocol (OTLP). */
@NullMarked
package io.runink.observe.otlp;

import org.jspecify.annotations.NullMarked;
