package io.runink.refresh.state;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.WeakLayer;
import io.runink.json.Json;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.run.RunDefinition;
import io.runink.support.Sha256;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The times at which users accepted the outputs of a pipeline despite {@link MissedRows}.
 *
 * <p>The Barn stores them as it stores discarded rows, under a name that no run can have. They
 * therefore require the same permission, and are logged, replicated and backed up in the same way.
 */
public record Acceptances(String herd, String name) {

    /** This many timestamps take half of the 64 KiB that the Barn allows for one entry. */
    private static final int TIMES_MAX = 1_000;

    /** The digest only distinguishes the pipelines of one scenario. */
    private static final int DIGEST_CHARS = 16;

    /** Returns the entry that all partitions of a job's pipeline share. */
    public static Acceptances of(Job job) {
        return of(job.definition(), job.footprint());
    }

    /**
     * Adds the stored times to a job, also those of its earlier definitions, so that a deployment
     * loses none.
     *
     * @param known the times that were found for other partitions
     */
    static void addTo(Job job, BarnImage image, Map<List<Object>, List<Instant>> known) {
        BiConsumer<RunDefinition, Footprint> add =
                (it, footprint) ->
                        job.accepted.addAll(
                                known.computeIfAbsent(
                                        List.of(
                                                it.herd(),
                                                it.scenario(),
                                                it.deployment(),
                                                Job.consumer(it, footprint)),
                                        _ -> of(it, footprint).times(image)));
        add.accept(job.definition(), job.footprint());
        job.versions.forEach(it -> add.accept(it.runs().definition(), it.footprint()));
    }

    private static Acceptances of(RunDefinition it, Footprint footprint) {
        String digest =
                Sha256.hex(Json.text(List.of(it.deployment(), Job.consumer(it, footprint))));
        return new Acceptances(
                it.herd(),
                "accepted:%s:%s"
                        .formatted(
                                URLEncoder.encode(it.scenario(), StandardCharsets.UTF_8),
                                digest.substring(0, DIGEST_CHARS)));
    }

    /** Returns the datasets whose rows an acceptance of jobs covers, with its reference in each. */
    public static Map<Dataset, String> datasets(List<Job> jobs, StateSnapshot snapshot) {
        Map<Dataset, List<WeakLayer>> layers = new HashMap<>();
        jobs.stream()
                .flatMap(it -> it.branches.stream())
                .filter(it -> snapshot.state(it).acceptable())
                .forEach(branch ->
                        datasets(branch, snapshot)
                                .forEach(it ->
                                        layers.computeIfAbsent(it, _ -> new ArrayList<>())
                                                .addAll(branch.history.weak())));
        // A partition that is not accepted can have rows of the same layer.
        Set<Dataset> kept =
                snapshot.branches().keySet().stream()
                        .filter(branch ->
                                !branch.history.weak().stream()
                                        .allMatch(it -> StoredRowRules.wasReread(branch, it)))
                        .flatMap(it -> datasets(it, snapshot))
                        .collect(Collectors.toSet());
        Map<Dataset, String> references = new HashMap<>();
        layers.forEach(
                (it, weak) -> references.put(it, WeakLayer.reference(weak, !kept.contains(it))));
        return references;
    }

    private static Stream<Dataset> datasets(Branch branch, StateSnapshot snapshot) {
        Job job = branch.job;
        return branch.footprint.outputs().stream()
                .flatMap(it ->
                        snapshot.graph().records.of(job.definition(), job.footprint(), it).stream())
                .map(DatasetRecord::dataset);
    }

    /** Returns the times, oldest first. */
    List<Instant> times(BarnImage image) {
        return image.settled(herd, name).lines().map(Instant::parse).toList();
    }

    /** Returns the command that adds a time, unless the entry has changed since the image. */
    public BarnCommand adding(Instant time, BarnImage image) {
        List<Instant> earlier = times(image);
        String text =
                Stream.concat(earlier.stream(), Stream.of(time))
                        .sorted()
                        .skip(Math.max(0, earlier.size() + 1 - TIMES_MAX))
                        .map(Instant::toString)
                        .collect(Collectors.joining("\n"));
        return new BarnCommand.DiscardRows(herd, name, image.settled(herd, name), text);
    }
}
