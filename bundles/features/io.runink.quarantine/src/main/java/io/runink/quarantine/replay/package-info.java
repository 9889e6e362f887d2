/** Plans replays so that no row is lost or duplicated. */
@NullMarked
package io.runink.quarantine.replay;

import org.jspecify.annotations.NullMarked;
