package io.runink.compliance.proof;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.PipelineUse;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.StoredDatasets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The results of all searches for one person. Only a result that is recorded here can become
 * evidence, so a dataset that no search has handled remains unproven. Not thread-safe.
 */
public final class Searches {

    public static final String REJECTED_ROWS = "rejected rows";
    public static final String OPEN_RUNS = "open runs";
    public static final String OTHER_NODES = "other nodes";
    public static final String RUN_RECORDS = "run records";

    /** The places outside datasets in which Runink stores rows or keys. */
    static final List<String> HOME = List.of(REJECTED_ROWS, OPEN_RUNS, OTHER_NODES, RUN_RECORDS);

    /** How a search has covered rows. */
    public enum Method {
        /** It has compared the clear key with all rows of the dataset. */
        KEY,

        /** It has compared the key and its masked forms with all rows of the table. */
        EVERY_FORM,

        /** It has compared the clear key with the rows that one run has written. */
        OWN_KEY,

        /** It has followed the matches in the inputs of one run through its row index. */
        TRACE,

        /** The rows of one run have since been replaced or deleted. */
        GONE,

        /** All files of a source are outputs, which are searched as such. */
        OUTPUTS,

        /** It has read the rejected rows. */
        QUEUE,

        /** It could not follow the rows of one run. That matters only within the scope. */
        NONE
    }

    /** A search that has reached its end. */
    record Result(String pipeline, String run, Method method, List<Field> columns) {}

    /** The subject of a {@link Failure}. */
    enum Subject {

        /** The search cannot identify the person's rows there. Other evidence can replace it. */
        DATASET,

        /**
         * A dataset may have rows that its record does not describe, so a rebuild proves nothing.
         */
        CONTENT,
        PLACE,

        /** The key was found, or the obstacle is temporary, so it cannot be attested. */
        BLOCKED
    }

    /**
     * A search that has not reached its end.
     *
     * @param dataset null if only the place identifies it
     */
    record Failure(String place, String why, Subject subject, @Nullable DatasetId dataset) {

        boolean ofDataset() {
            return subject == Subject.DATASET || subject == Subject.CONTENT;
        }
    }

    /**
     * Rows of the person.
     *
     * @param dataset null if only the place identifies it
     */
    record Rows(String place, boolean erasable, @Nullable DatasetId dataset) {}

    private final ServiceContext context;
    private final DatasetRecords before;
    private final Map<List<Object>, Optional<PipelineUse>> pipelines = new HashMap<>();
    private final Map<DatasetId, List<Result>> results = new HashMap<>();
    private final Set<String> examined = new HashSet<>();
    private final List<Failure> failures = new ArrayList<>();
    private final List<Rows> rows = new ArrayList<>();

    /** Call before the first search. */
    public Searches(ServiceContext context) {
        this.context = context;
        this.before = StoredDatasets.read(context);
    }

    /** Returns the record of a source, a sink or a dead-letter queue. */
    Optional<DatasetId> dataset(PipelineRun by, Node node) {
        return pipeline(by.run())
                .filter(it ->
                        it.dag().nodes().stream().anyMatch(own -> own.name().equals(node.name())))
                .flatMap(it -> it.dataset(node))
                .map(Dataset::id);
    }

    Optional<PipelineUse> pipeline(RunRecord run) {
        return pipelines.computeIfAbsent(
                List.of(
                        PastRuns.version(run),
                        Bindings.of(run).partitioned(""),
                        run.partition().isEmpty(),
                        Optional.ofNullable(run.origin()).map(RunOrigin::workspace)),
                _ -> new DatasetChangeLog(context).pipeline(run));
    }

    /**
     * Records a search of the dataset of a node.
     *
     * @param columns those that were compared with the key
     */
    public void completed(PipelineRun by, Node node, Method method, List<Field> columns) {
        Result result = new Result(by.run().scenario(), by.run().run(), method, columns);
        dataset(by, node)
                .ifPresent(it -> results.computeIfAbsent(it, _ -> new ArrayList<>()).add(result));
    }

    /** Records that one of the places that every proof needs has been examined. */
    public void examined(String place) {
        examined.add(place);
    }

    /** Records why the dataset of a node was not searched to its end. */
    public void failed(PipelineRun by, Node node, String why) {
        failed(by, node, by.dataset(context, node).uri(), why);
    }

    /** Records that a file or table may have other rows than runs have last written to it. */
    public void doubted(PipelineRun by, Node node, String uri, String why) {
        String known =
                failures.stream()
                        .filter(it -> it.place().equals(uri))
                        .map(it -> "; " + it.why())
                        .findFirst()
                        .orElse("");
        failures.addFirst(
                new Failure(uri, why + known, Subject.CONTENT, dataset(by, node).orElse(null)));
    }

    /** Records why one of the files of a node was not searched to its end. */
    public void failed(PipelineRun by, Node node, String file, String why) {
        failures.add(new Failure(file, why, Subject.DATASET, dataset(by, node).orElse(null)));
    }

    /** Records why a file may have rows of the person that no search has found. */
    public void doubted(String uri, String why) {
        failures.add(new Failure(uri, why, Subject.CONTENT, null));
    }

    /** Records a failure that no evidence for a dataset resolves, such as one in logs. */
    public void failedElsewhere(String place, String why) {
        failures.add(new Failure(place, why, Subject.PLACE, null));
    }

    /** Records a match of the key outside rows, or a node or run that cannot be searched now. */
    public void blocked(String place, String why) {
        failures.add(new Failure(place, why, Subject.BLOCKED, null));
    }

    /** Withdraws the failures for a table, because its connector has searched all of it. */
    public void supersede(String uri) {
        failures.removeIf(it -> it.subject() == Subject.DATASET && it.place().equals(uri));
    }

    /**
     * Records rows of the person.
     *
     * @param by the run that has written them; null for a source
     */
    public void found(
            DatasetName place, boolean erasable, @Nullable PipelineRun by, @Nullable Node node) {
        DatasetId dataset = by == null || node == null ? null : dataset(by, node).orElse(null);
        rows.add(new Rows(place.uri(), erasable, dataset));
    }

    /** Returns the records from before the first search. */
    DatasetRecords before() {
        return before;
    }

    List<Result> results(DatasetId dataset) {
        return results.getOrDefault(dataset, List.of());
    }

    boolean wasExamined(String place) {
        return examined.contains(place);
    }

    List<Failure> failures() {
        return failures;
    }

    List<Rows> rows() {
        return rows;
    }
}
