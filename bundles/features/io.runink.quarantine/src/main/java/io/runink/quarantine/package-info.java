/** Lists, repairs, replays and discards rejected rows. */
@NullMarked
package io.runink.quarantine;

import org.jspecify.annotations.NullMarked;
