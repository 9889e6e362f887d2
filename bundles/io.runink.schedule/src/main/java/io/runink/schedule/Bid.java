package io.runink.schedule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a herd competes with for the next turn, by dominant resource fairness.
 *
 * @param first of its classes that compete, the one whose run is next
 * @param guaranteed whether it would borrow nothing for that run: such herds go before others
 * @param share of the cluster that it has, for its weight: the least goes first
 */
record Bid(RunClass first, boolean guaranteed, double share) {

    /**
     * The class whose turn it is; null if none competes.
     *
     * @param now in ms since 1970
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
