package io.runink.control.node;

import java.time.Duration;

/**
 * The durations of failure detection, which all derive from the setting {@code lease-seconds}.
 *
 * <p>Nodes may disagree about the setting. That cannot affect data, because the Barn fences the
 * runs of a lost node by token, not by time. Nor does it cost a healthy node its lease, because the
 * longest heartbeat interval is shorter than the shortest {@link #silence}.
 *
 * @param seconds the setting; a value from an edited file is clamped to the limits
 */
record LeaseTimes(int seconds) {

    static final int SECONDS_MIN = 10;
    static final int SECONDS_DEFAULT = 20;

    /**
     * A node must be lost well before streams to it time out after 60 s, which fails their runs.
     */
    static final int SECONDS_MAX = 40;

    LeaseTimes {
        seconds = Math.clamp(seconds, SECONDS_MIN, SECONDS_MAX);
    }

    /** The lease of a node that responds to probes, and of all nodes during an upgrade. */
    Duration lease() {
        return Duration.ofSeconds(seconds);
    }

    /** The lease of a silent node: longer than an election followed by a heartbeat interval. */
    Duration silence() {
        return lease().multipliedBy(3).dividedBy(5);
    }

    /** The interval between heartbeats. It never grows, since the leader's lease may be shorter. */
    Duration heartbeat() {
        return Duration.ofSeconds(Math.min(seconds, SECONDS_DEFAULT)).dividedBy(4);
    }

    /** How long a node waits for the response to a heartbeat. */
    Duration response() {
        return heartbeat().multipliedBy(4).dividedBy(5);
    }

    /** The time without a heartbeat after which the leader probes a node. */
    Duration overdue() {
        return heartbeat().plusSeconds(1);
    }

    /** A gap this long between checks means that the leader stalled and missed heartbeats. */
    Duration stall() {
        return lease().dividedBy(5);
    }

    /** The time without an acknowledged heartbeat after which a node logs a warning. */
    Duration warning() {
        return lease().dividedBy(2);
    }
}
