package io.runink.slice.pipeline;

import io.runink.api.contract.Action;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.run.RunReport.RuleTime;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Refused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A slice's data quality results, other than the row counts of its nodes. Thread-safe. */
public final class QualityReport {

    private final SortedMap<Key, Long> violations = new TreeMap<>();
    private final List<Problem> holds = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private final List<RuleTime> ruleTimes = new ArrayList<>();
    private final List<Refused> refused = new ArrayList<>();

    private final SortedMap<String, Long> seen = new TreeMap<>();
    private final List<Supplier<SliceMessage.Recognized>> searches = new ArrayList<>();

    private record Key(String node, String rule, Action action) implements Comparable<Key> {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::node).thenComparing(Key::rule).thenComparing(Key::action);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** Records violations of a rule. */
    public synchronized void violated(String node, String rule, Action action, long rows) {
        violations.merge(new Key(node, rule, action), rows, Long::sum);
    }

    /** Records a reason to hold the run for review before it publishes. */
    public synchronized void hold(Problem why) {
        holds.add(why);
    }

    /** Records a warning. */
    public synchronized void warn(Problem what) {
        warnings.add(what);
    }

    /** Records the time spent evaluating a rule. */
    public synchronized void timed(RuleTime time) {
        ruleTimes.add(time);
    }

    /** Records how many rows a node validated. */
    public synchronized void seen(String node, long rows) {
        seen.put(node, rows);
    }

    /** Returns how many rows each node validated. */
    public synchronized SortedMap<String, Long> seen() {
        return new TreeMap<>(seen);
    }

    /** Records sources of which no row passed validation. */
    public synchronized void refused(List<Refused> sources) {
        refused.addAll(sources);
    }

    /** Returns the sources of which a node passed no rows, although it passed rows of others. */
    public synchronized List<Refused> refused() {
        return List.copyOf(refused);
    }

    /** Returns the timings of the slowest rules. */
    public synchronized List<RuleTime> ruleTimes() {
        return RuleTime.longest(ruleTimes.stream());
    }

    /** Returns the violation counts, by node and rule. */
    public synchronized List<RuleFigures> rules() {
        return violations.entrySet().stream()
                .map(it ->
                        new RuleFigures(
                                it.getKey().node(),
                                it.getKey().rule(),
                                it.getKey().action().text(),
                                it.getValue()))
                .toList();
    }

    /** Returns the reasons to hold the run. */
    public synchronized List<Problem> holds() {
        return List.copyOf(holds);
    }

    /** Returns the warnings. */
    public synchronized List<Problem> warnings() {
        return List.copyOf(warnings);
    }

    /** Registers a source's search for rows that earlier runs have rejected. */
    public synchronized void track(Supplier<SliceMessage.Recognized> search) {
        searches.add(search);
    }

    /** Returns the results of those searches. */
    public synchronized List<SliceMessage.Recognized> recognized() {
        return searches.stream().map(Supplier::get).toList();
    }
}
