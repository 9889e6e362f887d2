package io.runink.api.run;

/** Receives updates on a run about twice a second, from one thread at a time. */
public interface RunListener {

    /** Reports the run's progress. */
    void progress(RunProgress progress);

    /** Reports why the run has not started yet. */
    void waits(WaitReason reason);

    /** Names the work, as in {@code run 'ID'}, so that it can be found if the kernel is lost. */
    default void starting(String work) {}
}
