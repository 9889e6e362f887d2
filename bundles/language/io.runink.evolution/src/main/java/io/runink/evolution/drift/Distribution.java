package io.runink.evolution.drift;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.evolution.Drift;
import io.runink.api.evolution.DriftDetector.Arrived;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares value distributions with an accepted profile. The thresholds do not depend on the row
 * count, because random variation is small in datasets of reasonable size.
 */
final class Distribution {

    /** Minimum number of rows. In smaller datasets, a shift can be random. */
    private static final long ROWS_MIN = 50;

    /** Threshold for a change in the null rate, in percentage points. */
    private static final double NULL_POINTS = 5;

    /** Threshold for a change in the distinct count, as a factor. */
    private static final double DISTINCT_TIMES = 2;

    /** Threshold for a quantile shift, as a fraction of the interquartile range. */
    private static final double QUANTILE_PART = 0.5;

    private final Arrived arrived;
    private final List<Drift> drifts = new ArrayList<>();

    Distribution(Arrived arrived) {
        this.arrived = arrived;
    }

    List<Drift> drifts() {
        for (ColumnProfile now : arrived.columns()) {
            arrived.accepted().stream()
                    .filter(it -> it.name().equals(now.name()))
                    .filter(it -> it.rows() >= ROWS_MIN && now.rows() >= ROWS_MIN)
                    .findFirst()
                    .ifPresent(it -> compare(it, now));
        }
        return drifts;
    }

    private void compare(ColumnProfile before, ColumnProfile now) {
        double nulls = nulls(before);
        if (Math.abs(nulls - nulls(now)) >= NULL_POINTS) {
            shifted("null-rate", now, percent(nulls), percent(nulls(now)));
        }
        if (before.distinct() > 0 && now.distinct() > 0) {
            // The distinct count of a key grows with the row count, so also compare the ratio.
            double times = times((double) before.distinct(), (double) now.distinct());
            double parts =
                    times(
                            (double) before.distinct() / before.present(),
                            (double) now.distinct() / now.present());
            if (Math.min(times, parts) >= DISTINCT_TIMES) {
                shifted(
                        "distinct",
                        now,
                        Long.toString(before.distinct()),
                        Long.toString(now.distinct()));
            }
        }
        quantiles(before, now);
    }

    private void quantiles(ColumnProfile before, ColumnProfile now) {
        List<Double> old = before.quantiles();
        List<Double> later = now.quantiles();
        if (old.size() != ColumnProfile.QUANTILES.size() || later.size() != old.size()) {
            return;
        }
        double spread = Math.max(old.get(3) - old.get(1), later.get(3) - later.get(1));
        for (int i = 1; i <= 3; i++) {
            double moved = Math.abs(later.get(i) - old.get(i));
            if (moved > spread * QUANTILE_PART && moved > Math.abs(old.get(i)) / 100) {
                shifted(
                        "quantile",
                        now,
                        ColumnProfile.QUANTILES.get(i) + " % up to " + number(old.get(i)),
                        "up to " + number(later.get(i)));
                return;
            }
        }
    }

    private void shifted(String what, ColumnProfile column, String before, String now) {
        drifts.add(new Drift(Drift.Kind.DISTRIBUTION, what, column.name(), before, now, 0));
    }

    private static double nulls(ColumnProfile column) {
        return 100.0 * (column.rows() - column.present()) / column.rows();
    }

    private static double times(double one, double other) {
        return Math.max(one, other) / Math.min(one, other);
    }

    private static String percent(double part) {
        return String.format(Locale.ROOT, "%.1f %%", part);
    }

    private static String number(double number) {
        return number == Math.rint(number) && Math.abs(number) < 1e15
                ? Long.toString((long) number)
                : Double.toString(number);
    }
}
