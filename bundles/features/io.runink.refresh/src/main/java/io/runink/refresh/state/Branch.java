package io.runink.refresh.state;

import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.refresh.footprint.Route;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Outputs of a job that have the same inputs and the same history. It is the unit that has a state,
 * so the rules evaluate such outputs once.
 */
public final class Branch {
    final Job job;

    /** Its outputs, and the inputs that reach them. */
    final Footprint footprint;

    final OutputHistory history;

    /** The runs that have open rejected rows. */
    final SortedMap<String, Long> rejected = new TreeMap<>();

    /** The periods in which rows were missing until a later run loaded their keys. */
    final Map<Period, QuarantineService.Reload> reloaded = new HashMap<>();

    Branch(
            Job job,
            List<Footprint.Output> outputs,
            List<Footprint.Input> inputs,
            OutputHistory history) {
        this.job = job;
        this.footprint = job.footprint().with(inputs, outputs);
        this.history = history;
        for (OpenRows open : history.rejections()) {
            open.loaded()
                    .forEach(it -> reloaded.put(new Period(open.run().started(), it.until()), it));
            if (open.rows() > 0) {
                rejected.merge(open.run().run(), open.rows(), Long::sum);
            }
        }
    }

    /** Groups the outputs of a job. A job without outputs has one branch with all of its inputs. */
    static List<Branch> of(Job job, Writes writes, RecordedChanges records) {
        Footprint whole = job.footprint();
        if (whole.outputs().isEmpty()) {
            return List.of(
                    new Branch(job, List.of(), whole.inputs(), OutputHistory.withoutOutputs(job)));
        }
        Map<String, OutputHistory.Kept> kept = OutputHistory.kept(job, records);
        Map<Key, List<Footprint.Output>> groups = new LinkedHashMap<>();
        for (Footprint.Output output : whole.outputs()) {
            Key key =
                    new Key(
                            output.route().inputs(),
                            output.effect(),
                            output.route().mirrors(),
                            output.partitioned(),
                            job.shared == null ? "" : output.node(),
                            OutputHistory.of(job, output, writes, records, kept));
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(output);
        }
        List<Branch> branches = new ArrayList<>();
        groups.forEach((key, outputs) ->
                branches.add(
                        new Branch(
                                job, outputs, key.inputs().among(whole.inputs()), key.history())));
        return List.copyOf(branches);
    }

    /**
     * The properties that the outputs of a branch share.
     *
     * @param node set if partitions share a bookmark, because their branches must correspond
     */
    private record Key(
            Route.Inputs inputs,
            WriteEffect effect,
            boolean mirrors,
            boolean partitioned,
            String node,
            OutputHistory history) {}

    public Job job() {
        return job;
    }

    /** Returns whether its outputs have rows with weaker masks than a run would now write. */
    public boolean hasWeakRows() {
        return !history.weak().isEmpty();
    }

    /** Returns the URIs of its outputs. */
    public List<String> written() {
        return footprint.written();
    }

    /** Returns the end of the first run that read all rows after a time, even if it has expired. */
    Instant rereadAfter(Instant time) {
        Instant known = job.bookmarkUse().rereadAfter(time);
        Period recorded = history.reread();
        return known.equals(StateRules.OPEN) && recorded != null && !recorded.from().isBefore(time)
                ? recorded.until()
                : known;
    }

    /** Returns whether it is a past partition of a task that writes no dataset, such as a mail. */
    boolean onlyHasEffects() {
        return job.past && footprint.unsafeTask() && footprint.outputs().isEmpty();
    }

    /** Returns when its oldest rows were read, even if that run has expired. */
    Instant firstRead() {
        Instant first = job.firstRead();
        return history.oldest().isBefore(first) ? history.oldest() : first;
    }

    /** Returns the partitions with which its inputs share a bookmark; null for none. */
    @Nullable BookmarkUse shared() {
        return job.shared != null && footprint.sharesBookmark() ? job.shared : null;
    }

    /** Returns whether a later partition has advanced the bookmark of its inputs. */
    boolean superseded() {
        return shared() != null && job.superseded();
    }

    /** Returns the corresponding branch of the latest partition that shares its bookmark. */
    Branch representative() {
        return superseded() ? in(job.representative()) : this;
    }

    /** Returns the branch of another partition that has the same sink, or else its first one. */
    Branch in(Job other) {
        Set<String> nodes =
                footprint.outputs().stream()
                        .map(Footprint.Output::node)
                        .collect(Collectors.toSet());
        return other.branches.stream()
                .filter(it ->
                        it.footprint.outputs().stream()
                                .anyMatch(output -> nodes.contains(output.node())))
                .findFirst()
                .orElse(other.branches.getFirst());
    }
}
