package io.runink.provenance.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.error.TaskError;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.Bindings;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.runtime.RuntimeLock;
import io.runink.json.ContractHash;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunPurpose;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An in-toto statement about the outputs of a run. It contains names, counts and digests, but no
 * row values. Its JSON form is signed and published.
 */
record Statement(
        @JsonProperty("_type") String type,
        List<Subject> subject,
        String predicateType,
        RunPredicate predicate) {

    static final String PAYLOAD_TYPE = "application/vnd.in-toto+json";

    private static final String TYPE = "https://in-toto.io/Statement/v1";

    private static final String PREDICATE_TYPE = "https://runink.io/receipt/v1";

    record Subject(String name, Map<String, String> digest) {}

    record HashedContract(String id, String version, String hash) {}

    /**
     * The task of a run, whose effect the receipt does not prove.
     *
     * @param executed false if an earlier attempt executed it, or a user confirmed that one did
     */
    record TaskEffect(String key, String effect, boolean executed) {}

    record RunPredicate(
            String run,
            String parent,
            String herd,
            String scenario,
            String partition,
            // Omitted if empty, so that the receipts of earlier runs keep their content.
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> parameters,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> connections,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> runtimes,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TaskEffect task,
            String dag,
            Instant started,
            String isolation,
            // The isolation level does not apply to the work of an engine.
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String engine,
            // For each reused slice, the number of claims that it had served before.
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> reusedSlices,
            Set<String> plugins,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> settings,
            List<HashedContract> contracts,
            List<RunReport.Input> inputs,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunRecord.Position> positions,
            List<RunReport.Output> outputs,
            RunReport.@Nullable DlqFigures dlq,
            RunReport.Rows rows,
            @Nullable RowBalance balance,
            List<String> missing) {}

    /**
     * Describes a completed run.
     *
     * @param dag null if it is no longer stored
     */
    static Statement of(RunRecord run, RunReport report, @Nullable Dag dag) {
        RunPredicate predicate =
                new RunPredicate(
                        run.run(),
                        Objects.requireNonNullElse(RunPurpose.parent(run), ""),
                        run.herd(),
                        run.scenario(),
                        run.partition(),
                        Bindings.of(run).parameters(),
                        RunDetail.addresses(run),
                        dag == null ? Map.of() : RuntimeLock.digests(dag),
                        task(run, report),
                        run.dagDigest(),
                        run.started(),
                        report.isolation(),
                        Optional.ofNullable(run.origin()).map(RunOrigin::engine).orElse(""),
                        reusedSlices(report),
                        plugins(run, report),
                        RunAttributes.of(run.origin()).settings().values(),
                        dag == null
                                ? List.of()
                                : dag.contracts().stream().map(Statement::contract).toList(),
                        // A receipt is given to others, and must not name unrelated files.
                        report.withoutUnreadFiles().inputs(),
                        positions(run),
                        report.outputs(),
                        report.dlq(),
                        report.rows(),
                        report.balance(),
                        missing(run, report, dag != null));
        List<Subject> subjects =
                digests(run, report).entrySet().stream()
                        .map(it -> new Subject(it.getKey(), Map.of("sha256", it.getValue())))
                        .toList();
        return new Statement(TYPE, subjects, PREDICATE_TYPE, predicate);
    }

    private static List<RunRecord.Position> positions(RunRecord run) {
        List<RunRecord.Position> stored = Objects.requireNonNullElse(run.positions(), List.of());
        return stored.stream()
                .map(it ->
                        new RunRecord.Position(it.source(), position(it.from()), position(it.to())))
                .toList();
    }

    private static String position(String bookmark) {
        return LogBookmark.parse(bookmark).map(LogBookmark::position).orElse(bookmark);
    }

    private static @Nullable TaskEffect task(RunRecord run, RunReport report) {
        boolean executed =
                report.warnings().stream()
                        .noneMatch(it -> it.code().equals(TaskError.NOT_REPEATED.code()));
        return Optional.ofNullable(run.origin())
                .map(RunOrigin::task)
                .map(key -> new TaskEffect(key, "outside the commit", executed))
                .orElse(null);
    }

    /** Returns the digests of the output files by URI. */
    static Map<String, String> digests(RunRecord run, RunReport report) {
        Map<String, String> digests = new LinkedHashMap<>();
        for (RunReport.Output output : report.outputs()) {
            if (!output.sha256().isEmpty()) {
                digests.put(output.uri(), output.sha256());
            } else if (output.uri().startsWith("file:")) {
                digests.putAll(inFolders(run, report.dlq()));
            }
        }
        digests.keySet().removeIf(DatasetName::standIn);
        return digests;
    }

    /** An output with {@code partition} has many files, which only the publications list. */
    private static Map<String, String> inFolders(
            RunRecord run, RunReport.@Nullable DlqFigures dlq) {
        Map<String, String> digests = new LinkedHashMap<>();
        for (RunRecord.Publication file : run.publications()) {
            Path target = Path.of(file.target());
            String uri = target.toUri().toString();
            if (!file.remote()
                    && String.valueOf(target.getFileName()).startsWith(run.run())
                    && (dlq == null || !dlq.uri().equals(uri))) {
                digests.put(uri, file.sha256());
            }
        }
        return digests;
    }

    private static Map<String, Integer> reusedSlices(RunReport report) {
        Map<String, Integer> slices = new TreeMap<>();
        for (RunReport.StepFigures step : report.steps()) {
            if (step.earlierClaims() != null) {
                slices.put(step.slice(), step.earlierClaims());
            }
        }
        return slices;
    }

    /** In earlier versions, a run could also use builds that were installed while it ran. */
    private static Set<String> plugins(RunRecord run, RunReport report) {
        Set<String> plugins = new TreeSet<>(run.lock());
        report.steps().forEach(step -> plugins.addAll(step.plugins()));
        return plugins;
    }

    private static HashedContract contract(Contract contract) {
        return new HashedContract(contract.id(), contract.version(), ContractHash.of(contract));
    }

    /** Lists what earlier versions did not record, and what is no longer stored. */
    private static List<String> missing(RunRecord run, RunReport report, boolean dagStored) {
        RunReport.DlqFigures dlq = report.dlq();
        List<String> missing = new ArrayList<>();
        if (!dagStored) {
            missing.add("contracts");
        }
        if (report.inputs().isEmpty()) {
            missing.add("inputs");
        }
        if (report.balance() == null) {
            missing.add("balance");
        }
        if (dlq != null && dlq.uri().startsWith("file:") && dlq.sha256().isEmpty()) {
            missing.add("dlq.sha256");
        }
        if (run.origin() == null) {
            missing.add("parent");
        }
        return missing;
    }
}
