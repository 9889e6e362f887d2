package io.runink.schedule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A herd's bid for the next turn under dominant resource fairness.
 *
 * @param first the herd's competing class whose run is next
 * @param guaranteed whether that run fits within the herd's guarantee; such herds go first
 * @param share the herd's weighted share of the cluster; the smallest goes first
 */
record Bid(RunClass first, boolean guaranteed, double share) {

    /**
     * Returns the class whose turn it is; null if none is competing.
     *
     * @param now the current time in epoch milliseconds
     */
    static @Nullable RunClass best(List<RunClass> contenders, NodeTable nodes, long now) {
        for (RunClass it : contenders) {
            RunClass first = it.herd().first;
            if (first == null || it.turn().compareTo(first.turn()) < 0) {
                it.herd().first = it;
            }
        }
        Bid best = null;
        for (RunClass it : contenders) {
            HerdQueue herd = it.herd();
            if (it.equals(herd.first)) {
                herd.first = null;
                Bid bid = new Bid(it, herd.counts(it.room()), herd.share(nodes, now));
                best = best == null || bid.beats(best) ? bid : best;
            }
        }
        return best == null ? null : best.first;
    }

    private boolean beats(Bid other) {
        if (guaranteed != other.guaranteed) {
            return guaranteed;
        }
        return share == other.share
                ? first.turn().compareTo(other.first.turn()) < 0
                : share < other.share;
    }
}
