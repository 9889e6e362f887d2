package io.runink.support.run;

/** The source option with which a service asks a slice to test a connection. */
public final class TrialOption {

    /** Its value is the ID of the test, or {@link #CLEAN}. No scenario can specify it. */
    public static final String NAME = "connection-trial";

    /** Removes the objects of all tests. */
    public static final String CLEAN = "clean";

    private TrialOption() {}
}
