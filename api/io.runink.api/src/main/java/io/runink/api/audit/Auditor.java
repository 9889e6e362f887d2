package io.runink.api.audit;

import io.runink.api.access.Principal;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Problem;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.run.RunProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks a scenario and its contracts against sample data. The data passes through the real steps
 * in real slices, in a run whose sinks discard their rows.
 */
public interface Auditor {

    /**
     * An audit request.
     *
     * @param compiled the compiled scenario
     * @param golden the absolute path of the data; {@code GOLDEN.labels.jsonl} next to it is used
     *     if present
     * @param isolation the isolation level of the slices; null for the herd's level
     * @param workspace the base directory for relative paths
     * @param parameters the specified values of parameters
     */
    record Request(
            DagCompiler.Compiled compiled,
            Path golden,
            @Nullable IsolationLevel isolation,
            Path workspace,
            SortedMap<String, String> parameters) {

        /** Creates a request in which all parameters have their defaults. */
        public Request(
                DagCompiler.Compiled compiled,
                Path golden,
                @Nullable IsolationLevel isolation,
                Path workspace) {
            this(compiled, golden, isolation, workspace, new TreeMap<>());
        }

        public Request {
            Objects.requireNonNull(compiled, "compiled is null");
            Objects.requireNonNull(golden, "golden is null");
            Objects.requireNonNull(workspace, "workspace is null");
        }
    }

    /**
     * The result of an audit.
     *
     * @param rows the number of rows read
     * @param accepted the number of rows that passed every rule
     * @param rejected the number of rows that at least one rule rejected
     * @param labelled whether labels were available for comparison
     * @param coverage one entry per rule
     * @param findings problems for the author to fix; a row that a rule correctly catches is not a
     *     finding
     */
    record Report(
            long rows,
            long accepted,
            long rejected,
            boolean labelled,
            List<Coverage> coverage,
            List<Problem> findings) {
        public Report {
            coverage = List.copyOf(coverage);
            findings = List.copyOf(findings);
        }
    }

    /**
     * The coverage of one rule by the data.
     *
     * @param contract the contract's name
     * @param rule the rule's ID
     * @param violated the number of rows that violated it
     * @param expected the number of rows labeled as violating it; -1 without labels
     */
    record Coverage(String contract, String rule, long violated, long expected) {}

    /**
     * Runs an audit.
     *
     * @throws io.runink.api.error.RuninkException if the data cannot be opened or the run failed
     */
    Report audit(Request request, Consumer<RunProgress> progress);

    /**
     * Runs an audit with the platform's privileges, and records the user who requested it. The
     * caller must have authorized that user.
     */
    default Report audit(Request request, Principal user, Consumer<RunProgress> progress) {
        return audit(request, progress);
    }

    /**
     * Renders a report as JUnit XML. Each finding is a failed test case, and each rule is a passed
     * one with its coverage as properties.
     */
    String junit(Report report);

    /** Renders a report as a self-contained HTML page. */
    String html(Report report);
}
