/**
 * The Barn's state machine, which decides commands and replays records, and the formats in which
 * both are stored. It does not depend on Raft, and uses no threads except in {@link
 * io.runink.barn.state.ChangeLog}, which serves watches.
 */
@NullMarked
package io.runink.barn.state;

import org.jspecify.annotations.NullMarked;
