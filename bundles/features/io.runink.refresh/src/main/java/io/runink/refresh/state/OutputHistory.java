package io.runink.refresh.state;

import io.runink.dataset.Content;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.ErasureChanges;
import io.runink.dataset.Layer;
import io.runink.dataset.WeakLayer;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.refresh.footprint.Route;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events that have affected the rows of one output, apart from the regular runs of its job.
 *
 * @param rejections the rejected rows that would have reached it
 * @param replays the periods from the rejection of such rows to the end of their replay
 * @param withdrawn when a user last withdrew a correction of its rows
 * @param obsolete why it is not what its job's definition produces; empty if it is
 * @param changes the changes of its partition outside runs
 * @param combinedUntil the time before which its record no longer lists single erasures
 * @param overtaken whether a later partition replaces the same dataset, and so is responsible for
 *     it
 * @param weak its rows with weaker masks than its job now applies
 * @param kept the models of its task from which it derives and that the last run did not replace
 * @param reread its job's latest run that ignored its bookmarks, by the record; null for none
 * @param oldest when its oldest rows were read, if that run has expired; else {@link
 *     StateRules#OPEN}
 */
record OutputHistory(
        List<OpenRows> rejections,
        Set<Period> replays,
        Instant withdrawn,
        String obsolete,
        List<DatasetChange> changes,
        Instant combinedUntil,
        boolean overtaken,
        List<WeakLayer> weak,
        Set<Kept> kept,
        @Nullable Period reread,
        Instant oldest) {

    /**
     * A model that has rows from before the last run of its task.
     *
     * @param since its oldest rows were read after this time
     * @param written when rows were last written to it
     * @param erasures those that have left rows in it
     */
    record Kept(Instant since, Instant written, Route.Inputs inputs, Set<String> erasures) {

        /** Returns whether it may have rows that were erased from an input, or else in the task. */
        boolean mayHave(String erasure, Instant applied, Footprint.@Nullable Input input) {
            return since.isBefore(applied)
                    && (input == null
                            ? erasures.contains(erasure)
                            : !inputs.among(List.of(input)).isEmpty());
        }
    }

    static OutputHistory of(
            Job job,
            Footprint.Output output,
            Writes writes,
            RecordedChanges records,
            Map<String, Kept> kept) {
        List<OpenRows> rejections =
                job.rejections.stream()
                        .filter(it -> it.route(output).passes(it.rows().step()))
                        .map(Job.Rejection::rows)
                        .toList();
        Instant withdrawn = RunGroup.NEVER;
        for (Job.Rejection it : job.corrections) {
            if (it.route(output).sharesSource(it.rows().step())) {
                withdrawn = RunGroup.later(withdrawn, it.rows().withdrawn());
            }
        }
        Optional<DatasetRecord> record = records.of(job.definition(), job.footprint(), output);
        Period reread = record.flatMap(it -> reread(job, it)).orElse(null);
        List<DatasetChange> changes = changes(job, output, record, reread);
        withdrawn =
                changes.stream()
                        .filter(it -> it.cause() == DatasetChange.Cause.WITHDRAWN_CORRECTION)
                        .map(DatasetChange::until)
                        .reduce(withdrawn, RunGroup::later);
        boolean overtaken =
                job.past
                        && !output.partitioned()
                        && output.effect() != WriteEffect.REPLACE_PART
                        && (output.effect() == WriteEffect.REPLACE
                                || output.emptied()
                                || job.reported.contains(output.uri()))
                        && writes.writtenByLatest(output.uri());
        return new OutputHistory(
                rejections,
                replays(job, output),
                withdrawn,
                Obsolescence.of(job, output, writes),
                changes,
                record.map(ErasureChanges::combinedUntil).orElse(RunGroup.NEVER),
                overtaken,
                record.filter(_ -> !overtaken && !job.retired)
                        .map(it -> weak(job, output, it, writes, records))
                        .orElse(List.of()),
                kept.entrySet().stream()
                        .filter(it ->
                                it.getKey().equals(output.uri())
                                        || output.route().models().contains(it.getKey()))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.toSet()),
                reread,
                record.map(it -> oldest(job, output, it)).orElse(StateRules.OPEN));
    }

    private static Set<Period> replays(Job job, Footprint.Output output) {
        Set<Period> replays = new HashSet<>();
        for (Job.Version version : job.versions) {
            // A replay discards what it would write to the outputs that have its rows already.
            if (version.runs().definition().replay()
                    && version.footprint().counterpart(output).isPresent()) {
                repairs(job, version, output).forEach(replays::add);
            }
        }
        return replays;
    }

    /** Omits the changes of other writers, and the withdrawals that an expired run has applied. */
    private static List<DatasetChange> changes(
            Job job,
            Footprint.Output output,
            Optional<DatasetRecord> record,
            @Nullable Period reread) {
        return RecordedChanges.changes(record, output.hours()).stream()
                .filter(it -> it.owner().isEmpty() || job.owners().anyMatch(it.owner()::equals))
                .filter(it ->
                        it.cause() != DatasetChange.Cause.WITHDRAWN_CORRECTION
                                || reread == null
                                || reread.from().isBefore(it.until())
                                || !job.bookmarkUse()
                                        .rereadAfter(it.until())
                                        .equals(StateRules.OPEN))
                .toList();
    }

    private static Optional<Period> reread(Job job, DatasetRecord record) {
        return record.changes().reversed().stream()
                .filter(it ->
                        it.cause() == DatasetChange.Cause.REREAD
                                && job.owners().anyMatch(it.owner()::equals))
                .findFirst()
                .map(it -> new Period(it.from(), it.until()));
    }

    /** The layer of a partition also has the times of the others. */
    private static Instant oldest(Job job, Footprint.Output output, DatasetRecord record) {
        if (output.effect().replaces()
                || output.emptied()
                || !job.definition().partition().isEmpty()
                || !job.reported.isEmpty()) {
            return StateRules.OPEN;
        }
        return record.layers().stream()
                .filter(it -> it.pipeline().equals(job.definition().scenario()))
                .map(Layer::from)
                .filter(job.firstRead()::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(StateRules.OPEN);
    }

    private static List<WeakLayer> weak(
            Job job,
            Footprint.Output output,
            DatasetRecord record,
            Writes writes,
            RecordedChanges records) {
        return records
                .weakLayers(
                        job.definition(), standard(job, output, record, records), output, record)
                .stream()
                .flatMap(it -> own(job, output, it, writes))
                .filter(it -> !(job.past && it.layer().periods().all()))
                .filter(it ->
                        it.layer().pipeline().equals(job.definition().scenario())
                                || writes.of(output.uri()).stream()
                                        .noneMatch(other ->
                                                !other.job().retired
                                                        && other.job()
                                                                .definition()
                                                                .scenario()
                                                                .equals(it.layer().pipeline())))
                .toList();
    }

    /** Returns the version of a job whose masks the rows of an output must have. */
    private static Footprint standard(
            Job job, Footprint.Output output, DatasetRecord record, RecordedChanges records) {
        Footprint newest = job.newest.footprint();
        boolean same =
                !job.newest.equals(job)
                        && records.of(job.definition(), newest, output)
                                .filter(record::equals)
                                .isPresent();
        return same ? newest : job.footprint();
    }

    /**
     * Compares the dataset of an output, in all partitions, with what its job will write.
     *
     * @param inputs the contents that inputs must get, by the names of their sources
     */
    static Optional<RecordedChanges.Expected> expected(
            Job job,
            Footprint.Output output,
            RecordedChanges records,
            Map<String, Content> inputs) {
        return records.of(job.definition(), job.footprint(), output)
                .flatMap(it ->
                        records.expected(
                                job.definition(),
                                standard(job, output, it, records),
                                output,
                                it,
                                inputs));
    }

    /** The latest partition also reports the rows of those that no longer have a state. */
    private static Stream<WeakLayer> own(
            Job job, Footprint.Output output, WeakLayer weak, Writes writes) {
        Stream<WeakLayer> inside = Stream.of(weak).filter(it -> overlaps(it, output));
        return job.past
                        || job.built().isEmpty()
                        || output.hours() == null
                        || weak.layer().periods().all()
                ? inside
                : Stream.concat(inside, weak.outside(writes.periods(job, output)).stream());
    }

    /** Returns whether a layer has rows in the partition of an output. */
    static boolean overlaps(WeakLayer weak, Footprint.Output output) {
        return weak.layer().periods().overlaps(RecordedChanges.periods(output.hours()));
    }

    /** Returns the models that the last run of a task has not replaced, by their URIs. */
    static Map<String, Kept> kept(Job job, RecordedChanges records) {
        Map<String, Kept> kept = new HashMap<>();
        if (job.reported.isEmpty()) {
            return kept;
        }
        for (Footprint.Output output : job.footprint().outputs()) {
            records.of(job.definition(), job.footprint(), output)
                    .filter(_ -> job.reported.contains(output.uri()))
                    .flatMap(it -> kept(it, output, job.read()))
                    .ifPresent(it -> kept.put(output.uri(), it));
        }
        return kept;
    }

    private static Optional<Kept> kept(
            DatasetRecord record, Footprint.Output output, Instant read) {
        Set<String> erasures =
                record.changes().stream()
                        .filter(ErasureChanges::affects)
                        .map(DatasetChange::reference)
                        .collect(Collectors.toSet());
        return record.layers().stream()
                .map(Layer::from)
                .min(Comparator.naturalOrder())
                .filter(read::isAfter)
                .map(it ->
                        new Kept(
                                it,
                                record.layers().getLast().until(),
                                output.route().inputs(),
                                erasures));
    }

    /** Everything that happens to a job without outputs concerns its only branch. */
    static OutputHistory withoutOutputs(Job job) {
        return new OutputHistory(
                job.rejections.stream().map(Job.Rejection::rows).toList(),
                Set.of(),
                job.corrections.stream()
                        .map(it -> it.rows().withdrawn())
                        .reduce(RunGroup.NEVER, RunGroup::later),
                Obsolescence.of(job),
                List.of(),
                RunGroup.NEVER,
                false,
                List.of(),
                Set.of(),
                null,
                StateRules.OPEN);
    }

    /**
     * A replay that rebuilds one output rebuilds all that are replaced, including those of other
     * sources.
     */
    private static Stream<Period> repairs(Job job, Job.Version replays, Footprint.Output output) {
        return replays.runs()
                .periods()
                .from(Instant.MIN)
                .filter(period -> {
                    List<Job.Rejection> parents =
                            job.rejections.stream()
                                    .filter(it ->
                                            RunGroup.created(it.rows().run().run())
                                                    .equals(period.from()))
                                    .toList();
                    return parents.isEmpty()
                            || parents.stream()
                                    .anyMatch(
                                            it -> it.route(output).sharesSource(it.rows().step()));
                });
    }

    /**
     * Returns whether a replay has only rebuilt an output from the same files with the same code.
     */
    static boolean untouched(Job job, Job.Version version, Footprint.Output output) {
        EndedRun replay = version.runs().completed();
        if (!version.runs().definition().replay()
                || replay == null
                || version.footprint().output(output.uri()).isEmpty()
                || version.runs().failed() != null
                || repairs(job, version, output).findAny().isPresent()) {
            return false;
        }
        EndedRun built = job.built().orElse(null);
        return built != null
                && job.regular()
                        .allMatch(it ->
                                !built.equals(it.completed())
                                        || it.definition()
                                                .dag()
                                                .equals(version.runs().definition().dag()))
                && output.route().inputs().among(version.footprint().inputs()).stream()
                        .map(it -> it.source().name())
                        .allMatch(source -> {
                            EndedRun.Read read = replay.inputs().get(source);
                            return read != null
                                    && !read.sha256().isEmpty()
                                    && read.equals(built.inputs().get(source));
                        });
    }
}
