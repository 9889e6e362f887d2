package io.runink.agent.slice;

/**
 * Identifies interchangeable slices.
 *
 * @param herd the herd that they are reserved for; empty for any herd
 */
record Kind(String herd, SliceLauncher.Shape shape) {

    /** Returns whether the slices serve small runs. */
    boolean quick() {
        return shape.pace() == SliceJvm.Pace.QUICK;
    }

    /** Returns whether this kind replaces another after a plugin update. */
    boolean follows(Kind old) {
        return herd.equals(old.herd()) && shape.rebuilds(old.shape());
    }
}
