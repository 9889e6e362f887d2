package io.runink.compliance.proof;

import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assigns the results of searches to the datasets in the scope of an erasure. Not thread-safe. */
final class Findings {

    private final ServiceContext context;
    private final VisiblePipelines pipelines;
    private final SubjectKey key;
    private final Searches searches;
    private final DatasetRecords records;
    private final Schemes schemes;
    private final List<Searches.Failure> failures;
    private final PersonalDatasets scope;
    private final Map<DatasetId, Predicate<String>> places = new HashMap<>();
    private final Map<DatasetId, List<Searches.Failure>> ownFailures = new HashMap<>();
    private final Map<DatasetId, List<Searches.Rows>> ownRows = new HashMap<>();
    private final Map<String, Optional<Path>> paths = new HashMap<>();

    Findings(
            ServiceContext context,
            VisiblePipelines pipelines,
            SubjectKey key,
            Searches searches,
            String herd) {
        this.context = context;
        this.pipelines = pipelines;
        this.key = key;
        this.searches = searches;
        this.records = StoredDatasets.read(context);
        this.schemes = context.plugins().schemes();
        Map<Object, Boolean> excluded = otherKinds();
        Set<DatasetId> others =
                records.in("")
                        .map(DatasetRecord::id)
                        .filter(it -> excluded.getOrDefault(it, false))
                        .collect(Collectors.toSet());
        this.failures =
                searches.failures().stream()
                        .filter(it -> !it.ofDataset() || !excluded.getOrDefault(it.place(), false))
                        .collect(Collectors.toCollection(ArrayList::new));
        PersonalDatasets recorded =
                new PersonalDatasets(context, records, herd, others, _ -> false);
        failures.addAll(new UnlistedCopies(context, searches, records, recorded).in(pipelines));
        this.scope =
                new PersonalDatasets(
                        context,
                        records,
                        herd,
                        others,
                        it -> !failures(it).isEmpty() || !rows(it).isEmpty());
        // The tables of these parts may have no records.
        if (!scope.uris().isEmpty()) {
            pipelines
                    .parts()
                    .gaps(scope.uris())
                    .forEach((place, why) ->
                            failures.add(
                                    new Searches.Failure(
                                            place, why, Searches.Subject.PLACE, null)));
        }
    }

    /** Returns, by ID and by URI, whether all uses of a dataset concern other kinds of subject. */
    private Map<Object, Boolean> otherKinds() {
        Map<Object, Boolean> excluded = new HashMap<>();
        for (PipelineRun by :
                key.subjects().isEmpty() ? List.<PipelineRun>of() : pipelines.readers()) {
            for (Node end : by.ends().toList()) {
                Stream.concat(
                                Stream.of(by.dataset(context, end).uri()),
                                searches.dataset(by, end).stream())
                        .forEach(it ->
                                excluded.merge(it, key.excludes(by, end), Boolean::logicalAnd));
            }
        }
        return excluded;
    }

    ServiceContext context() {
        return context;
    }

    VisiblePipelines pipelines() {
        return pipelines;
    }

    SubjectKey key() {
        return key;
    }

    Searches searches() {
        return searches;
    }

    DatasetRecords records() {
        return records;
    }

    PersonalDatasets scope() {
        return scope;
    }

    List<Searches.Failure> failures() {
        return failures;
    }

    List<Searches.Failure> failures(DatasetRecord record) {
        return ownFailures.computeIfAbsent(
                record.id(),
                _ ->
                        failures.stream()
                                .filter(it ->
                                        it.ofDataset()
                                                && concerns(record, it.dataset(), it.place()))
                                .toList());
    }

    List<Searches.Rows> rows(DatasetRecord record) {
        return ownRows.computeIfAbsent(
                record.id(),
                _ ->
                        searches.rows().stream()
                                .filter(it -> concerns(record, it.dataset(), it.place()))
                                .toList());
    }

    /** Returns whether a place has a failure that no attestation can resolve. */
    boolean blocked(String place) {
        return failures.stream()
                .anyMatch(
                        it -> it.subject() == Searches.Subject.BLOCKED && it.place().equals(place));
    }

    /** Returns whether a run has written an item since the first search began. */
    boolean writtenMeanwhile(Item item) {
        DatasetRecord record = item.record();
        return record != null
                && item.layer() != null
                && searches.before()
                        .find(record.id())
                        .filter(it -> it.inAnyVersion().layers().contains(item.layer()))
                        .isEmpty();
    }

    /** Returns whether a search has shown that a dataset may have rows that its record lacks. */
    boolean doubted(DatasetRecord record) {
        return failures(record).stream().anyMatch(it -> it.subject() == Searches.Subject.CONTENT);
    }

    boolean hasErasableRows(DatasetRecord record) {
        return rows(record).stream().anyMatch(Searches.Rows::erasable);
    }

    private boolean concerns(DatasetRecord record, @Nullable DatasetId dataset, String place) {
        if (dataset != null && records.find(dataset).isPresent()) {
            return dataset.equals(record.id());
        }
        return includes(record, place);
    }

    /** Returns whether a URI from lineage names a dataset or one of its files. */
    boolean includes(DatasetRecord record, String place) {
        return places.computeIfAbsent(record.id(), _ -> places(record)).test(place);
    }

    private Predicate<String> places(DatasetRecord record) {
        Set<String> names = new HashSet<>(Set.of(Item.place(record)));
        DatasetName name = DatasetName.of(record.uri()).orElse(null);
        if (name == null || record.dataset().undeclared()) {
            return names::contains;
        }
        names.add(name.uri());
        name.aliases(schemes).forEach(it -> names.add(it.uri()));
        if (!name.local()) {
            return names::contains;
        }
        Predicate<Path> files = DatasetOverlap.matcher(record.uri());
        return it ->
                names.contains(it)
                        || paths.computeIfAbsent(it, Findings::file).filter(files).isPresent();
    }

    static Optional<Path> file(String place) {
        try {
            return Optional.of(place)
                    .filter(it -> it.startsWith("file:"))
                    .map(URI::create)
                    .map(Path::of);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the sources or sinks by which the known versions of a scenario use a dataset. */
    <N extends Node> List<Map.Entry<PipelineRun, N>> uses(
            DatasetId dataset, String pipeline, Class<N> role) {
        return pipelines.readers().stream()
                .filter(by ->
                        by.run().herd().equals(dataset.herd())
                                && by.run().scenario().equals(pipeline))
                .flatMap(by ->
                        by.dag()
                                .nodes(role)
                                .filter(it ->
                                        searches.dataset(by, it)
                                                .filter(dataset::equals)
                                                .isPresent())
                                .map(it -> Map.entry(by, it)))
                .toList();
    }
}
