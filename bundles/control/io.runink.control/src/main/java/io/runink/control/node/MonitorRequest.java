package io.runink.control.node;

/**
 * A request to the agent that executes a run.
 *
 * @param what the kind of request
 */
record MonitorRequest(What what, String run) {

    /** The topic of these requests. */
    static final String TOPIC = "run";

    /** The operations of a {@link io.runink.api.run.RunMonitor}. */
    enum What {
        PROGRESS,
        OUTSTANDING,
        SPOILED
    }
}
