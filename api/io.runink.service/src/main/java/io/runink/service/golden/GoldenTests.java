package io.runink.service.golden;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.audit.Auditor;
import io.runink.api.contract.Contract;
import io.runink.api.herd.IsolationLevel;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.OneOf;
import io.runink.service.ProblemDetail;
import io.runink.service.registry.CompilationRequest;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs scenarios on committed data, and compares their output with the expected rows. */
public interface GoldenTests {

    /** Runs the golden tests of a scenario file. */
    GoldenReport test(Caller caller, GoldenRequest request);

    /** Checks a scenario, its contracts and data against each other, in a dry run. */
    AuditResult audit(Caller caller, AuditRequest request);

    /** Returns the latest outcome of each test of a DAG. The calling service must authorize. */
    GoldenHistory history(Caller caller, TestedDag request);

    /** Returns the columns by which rows are matched: the key, or the first uniqueness rule. */
    static List<String> key(Contract contract) {
        return !contract.key().isEmpty()
                ? contract.key()
                : contract.rules().stream()
                        .filter(it -> it.kind().equals("unique"))
                        .findFirst()
                        .map(it -> it.columns())
                        .orElse(List.of());
    }

    /**
     * The tests to run.
     *
     * @param folder overrides the tag {@code @golden} if the file has one scenario
     * @param update whether to record the output as expected
     * @param unattended whether this is a CI job, in which updates are rejected
     * @param isolation null for the level that the herd requires
     * @param partition empty for a sample partition
     * @param parameters the specified values; each scenario receives those that it declares
     * @param observer receives each result before an update, which can still fail
     */
    record GoldenRequest(
            CompilationRequest source,
            @Nullable InputFile folder,
            boolean update,
            boolean unattended,
            @Nullable IsolationLevel isolation,
            String partition,
            SortedMap<String, String> parameters,
            Consumer<GoldenResult> observer) {}

    record GoldenReport(List<GoldenResult> tests) {}

    record AuditRequest(
            CompilationRequest source,
            InputFile data,
            @Nullable IsolationLevel isolation,
            SortedMap<String, String> parameters) {}

    /** See {@link Auditor.Report}. */
    record AuditResult(
            long rows,
            long accepted,
            long rejected,
            boolean labelled,
            List<Auditor.Coverage> coverage,
            List<ProblemDetail> findings,
            @JsonIgnore Auditor.Report report) {}

    record TestedDag(String digest) {}

    /** The outcome of the test in the directory {@code golden}. This is also the stored format. */
    record GoldenOutcome(
            Instant at, String golden, @OneOf(GoldenResult.GoldenStatus.class) String status) {}

    record GoldenHistory(List<GoldenOutcome> tests) {}
}
