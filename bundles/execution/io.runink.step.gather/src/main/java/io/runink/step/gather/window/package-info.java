/** Event-time windows: tumbling, sliding and session, with a watermark for late rows. */
@NullMarked
package io.runink.step.gather.window;

import org.jspecify.annotations.NullMarked;
