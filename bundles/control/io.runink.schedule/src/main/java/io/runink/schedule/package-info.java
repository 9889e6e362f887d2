/**
 * Places plans on agents within the quotas of their herds, and orders queued runs. Consists of pure
 * functions; {@code SchedulerComponent} is the service.
 */
@NullMarked
package io.runink.schedule;

import org.jspecify.annotations.NullMarked;
