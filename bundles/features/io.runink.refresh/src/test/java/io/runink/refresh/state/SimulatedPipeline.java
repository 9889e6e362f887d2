package io.runink.refresh.state;

import io.runink.api.dag.Node;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.ReadGaps;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A pipeline whose rows are numbers in memory, and whose runs are recorded like real ones. */
final class SimulatedPipeline {

    /** The rows of day 3 are numbered from 300. */
    static final int ROWS_PER_DAY = 100;

    /** Which rows of its source a run reads. */
    enum Reads {
        ALL,
        NEW,
        CHANGED,
        DAY
    }

    /** A pipeline that joins loses the rows whose last digit is not in the reference data. */
    record Shape(Reads reads, WriteEffect writes, boolean daily, boolean joins) {}

    final String name;
    final Shape shape;
    private final @Nullable SimulatedPipeline source;
    final List<Integer> rows = new ArrayList<>();
    final List<Instant> accepted = new ArrayList<>();
    final Map<RunDefinition, RunGroup> runs = new LinkedHashMap<>();
    private final @Nullable SimulatedPipeline reference;
    private final Supplier<Instant> clock;
    private int bookmark;
    private List<Problem> warnings = List.of();
    private @Nullable Instant failed;

    /** The rows that were written since the only reader last ran. */
    private final List<Integer> changed = new ArrayList<>();

    SimulatedPipeline(
            String name,
            Shape shape,
            @Nullable SimulatedPipeline source,
            @Nullable SimulatedPipeline reference,
            Supplier<Instant> clock) {
        this.name = name;
        this.shape = shape;
        this.source = source;
        this.reference = reference;
        this.clock = clock;
    }

    void run(int day, boolean again) {
        SimulatedPipeline from = Objects.requireNonNull(source);
        List<Integer> read =
                (shape.reads() == Reads.CHANGED && !again ? from.changed : from.rows)
                        .stream()
                                .filter(it ->
                                        switch (shape.reads()) {
                                            case ALL, CHANGED -> true;
                                            case NEW -> again || it > bookmark;
                                            case DAY -> it / ROWS_PER_DAY == day;
                                        })
                                .toList();
        from.changed.clear();
        bookmark = read.stream().reduce(bookmark, Math::max);
        if (shape.writes().replaces()) {
            rows.removeIf(it -> shape.reads() == Reads.ALL || it / ROWS_PER_DAY == day);
        }
        write(day, joined(read), again, null);
    }

    /** Runs while the source defers all new rows, if it is incremental and has any. */
    void runDeferring(int day) {
        SimulatedPipeline from = Objects.requireNonNull(source);
        boolean waiting =
                switch (shape.reads()) {
                    case NEW -> from.rows.stream().anyMatch(it -> it > bookmark);
                    case CHANGED -> !from.changed.isEmpty();
                    default -> false;
                };
        if (!waiting) {
            run(day, false);
            return;
        }
        Problem cause = new Problem("", ErrorType.USER, ExitStatus.BAD_INPUT, null, "", "");
        warnings = List.of(ReadGaps.markDeferred(from.name, cause));
        write(day, List.of(), false, null);
        warnings = List.of();
    }

    /** Corrects the rows behind the bookmark, as a user does before accepting them. */
    void correctAndAccept() {
        SimulatedPipeline from = Objects.requireNonNull(source);
        empty();
        rows.addAll(
                joined(
                        from.rows.stream()
                                .filter(it ->
                                        shape.reads() == Reads.NEW
                                                ? it <= bookmark
                                                : !from.changed.contains(it))
                                .toList()));
        changed.addAll(rows);
        accepted.add(clock.get());
    }

    /** Fails a run, which the history shows after the next one. */
    void fail() {
        failed = clock.get();
    }

    void empty() {
        rows.clear();
        changed.clear();
    }

    /** Returns the rows of a rebuild from the loaded data. */
    List<Integer> rebuilt() {
        return source == null ? rows : joined(source.rebuilt());
    }

    private List<Integer> joined(List<Integer> read) {
        return read.stream()
                .filter(it ->
                        !shape.joins() || Objects.requireNonNull(reference).rows.contains(it % 10))
                .toList();
    }

    /** Records a run, which is a replay if it has a time of rejection, and returns its start. */
    Instant write(int day, List<Integer> written, boolean again, @Nullable Instant rejected) {
        if (shape.writes() == WriteEffect.UPSERT) {
            rows.removeAll(written);
            written = written.stream().distinct().toList();
        }
        rows.addAll(written);
        if (shape.writes() != WriteEffect.APPEND) {
            changed.removeAll(written);
        }
        changed.addAll(written);
        Instant from = clock.get();
        Instant until = clock.get();
        Bindings bindings =
                new Bindings(
                        shape.daily() ? "2026-03-0" + day : "",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>());
        RunDefinition definition =
                new RunDefinition("shop", name, "", name, "/", bindings, rejected != null);
        RunGroup old = runs.getOrDefault(definition, RunGroup.empty(definition));
        Period period = new Period(rejected == null ? from : rejected, until);
        Timeline rereads = again ? old.rereads().with(period) : old.rereads();
        Timeline failures =
                failed == null || rejected != null
                        ? old.failures()
                        : old.failures().with(new Period(failed, failed));
        runs.put(
                definition,
                new RunGroup(
                        definition,
                        new EndedRun(from.toString(), from, until, "", Map.of(), Map.of(), 0),
                        null,
                        written.isEmpty() ? old.changed() : Map.of("sink", until),
                        RunGroup.NEVER,
                        old.completed() == null ? from : old.first(),
                        rereads,
                        rereads,
                        failures,
                        old.periods().with(period),
                        old.irregular()
                                .with(
                                        period,
                                        source == null ? Set.of() : Set.of(source.name),
                                        warnings),
                        false));
        return from;
    }

    Footprint footprint(String partition) {
        boolean incremental = shape.reads() == Reads.NEW || shape.reads() == Reads.CHANGED;
        List<Footprint.Input> inputs = new ArrayList<>();
        if (source != null) {
            inputs.add(source.asInput(shape.reads(), Footprint.Reference.NONE));
        }
        if (shape.joins()) {
            Footprint.Reference kind =
                    shape.writes() == WriteEffect.UPSERT
                            ? Footprint.Reference.CORRECTABLE
                            : Footprint.Reference.UNCORRECTABLE;
            inputs.add(
                    Objects.requireNonNull(reference)
                            .asInput(Reads.ALL, incremental ? kind : Footprint.Reference.NONE));
        }
        return new Footprint(
                inputs,
                List.of(new Footprint.Output("sink", uri(), false, shape.writes(), List.of())),
                null,
                false,
                false,
                false,
                partition.isEmpty() ? "" : partition + "T00",
                partition.isEmpty() ? "" : partition + "T23",
                null);
    }

    private Footprint.Input asInput(Reads reads, Footprint.Reference kind) {
        SortedMap<String, List<String>> options =
                new TreeMap<>(
                        switch (reads) {
                            case NEW -> Map.of("since", List.of("id"), "lag", List.of("1d"));
                            case CHANGED -> Map.of("since", List.of("id"));
                            default -> Map.of();
                        });
        return new Footprint.Input(
                new Node.Source(name, uri(), "Item", true, options),
                uri(),
                Schemes.RELEASED.of(uri()),
                false,
                !options.isEmpty(),
                reads == Reads.DAY,
                kind);
    }

    private String uri() {
        return "postgres://localhost/shop/" + name;
    }

    @Override
    public String toString() {
        return name + " " + shape;
    }
}
