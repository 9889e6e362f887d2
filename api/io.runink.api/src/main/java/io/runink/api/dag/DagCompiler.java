package io.runink.api.dag;

import io.runink.api.contract.ContractFile;
import io.runink.api.error.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/** Compiles a scenario and its contracts to a DAG. The same inputs produce identical bytes. */
public interface DagCompiler {

    /**
     * A compilation request.
     *
     * @param scenario the path of the scenario file, as the user specified it
     * @param scenarioName the scenario to compile; empty if the file has only one
     * @param contracts the paths of contract files, in addition to those in {@code @contract} tags
     * @param herd a herd that overrides the scenario's; empty for no override
     * @param workspace the base directory for relative paths
     * @param strictText whether to reject sentences that match no step
     * @param masked whether personal data must be masked even if the workspace's herd file does not
     *     require it
     * @param unsaved an editor's texts of the scenario and of SQL files, by path
     * @param analyzed whether the queries of {@code sql} steps are analyzed
     */
    record Request(
            String scenario,
            String scenarioName,
            List<String> contracts,
            String herd,
            Path workspace,
            boolean strictText,
            boolean masked,
            Map<String, String> unsaved,
            boolean analyzed) {
        public Request {
            Objects.requireNonNull(scenario, "scenario is null");
            Objects.requireNonNull(scenarioName, "scenarioName is null");
            contracts = List.copyOf(contracts);
            Objects.requireNonNull(herd, "herd is null");
            Objects.requireNonNull(workspace, "workspace is null");
            unsaved = Map.copyOf(unsaved);
        }

        /** Creates a request for saved files. */
        public Request(
                String scenario,
                String scenarioName,
                List<String> contracts,
                String herd,
                Path workspace,
                boolean strictText,
                boolean masked) {
            this(
                    scenario,
                    scenarioName,
                    contracts,
                    herd,
                    workspace,
                    strictText,
                    masked,
                    Map.of(),
                    true);
        }

        /**
         * Returns a copy that compiles an editor's texts instead of the files of the same paths.
         */
        public Request editing(Map<String, String> texts) {
            return new Request(
                    scenario,
                    scenarioName,
                    contracts,
                    herd,
                    workspace,
                    strictText,
                    masked,
                    texts,
                    analyzed);
        }

        /** Returns a copy for a generated scenario, whose queries are checked when they run. */
        public Request withoutAnalysis() {
            return new Request(
                    scenario,
                    scenarioName,
                    contracts,
                    herd,
                    workspace,
                    strictText,
                    masked,
                    unsaved,
                    false);
        }

        /** Creates a request in which only the herd file determines whether masking is required. */
        public Request(
                String scenario,
                String scenarioName,
                List<String> contracts,
                String herd,
                Path workspace,
                boolean strictText) {
            this(scenario, scenarioName, contracts, herd, workspace, strictText, false);
        }

        /** Returns a copy that requires personal data to be masked. */
        public Request masking() {
            return new Request(
                    scenario,
                    scenarioName,
                    contracts,
                    herd,
                    workspace,
                    strictText,
                    true,
                    unsaved,
                    analyzed);
        }

        /** Creates a request that treats unmatched sentences as documentation. */
        public Request(
                String scenario,
                String scenarioName,
                List<String> contracts,
                String herd,
                Path workspace) {
            this(scenario, scenarioName, contracts, herd, workspace, false);
        }
    }

    /**
     * A compiled scenario.
     *
     * @param dag the pipeline
     * @param contracts the declarations of the contract files
     * @param jar the bytes of the DAG's bundle
     * @param digest {@code sha256:} followed by the hexadecimal SHA-256 of those bytes
     * @param explanations one line for each sentence and step, describing its binding
     */
    record Compiled(
            Dag dag,
            ContractFile contracts,
            byte[] jar,
            String digest,
            List<String> explanations) {}

    /** Compiles a scenario, and reports all scenario, contract and binding problems together. */
    Outcome<Compiled> compile(Request request);

    /** Compiles a scenario whose references can also match the sinks of compiled pipelines. */
    default Outcome<Compiled> compile(Request request, List<Dag> producers) {
        return compile(request);
    }

    /**
     * Returns the file's scenario names in dependency order. A scenario follows those whose outputs
     * it reads and those in its {@code @requires} tags; otherwise, file order is kept. Cycles are
     * reported as problems.
     *
     * @param request a request, whose {@code scenarioName} is ignored
     */
    Outcome<List<String>> order(Request request);

    /**
     * Reads a DAG's bundle and verifies its digests.
     *
     * @param file the file name as the user specified it
     * @param jar the resolved path
     */
    Outcome<DagArchive> open(String file, Path jar);

    /**
     * Returns a copy of a bundle that contains another DAG, for runs that inspect intermediate
     * rows.
     */
    default byte[] rewrite(DagArchive archive, Dag other) {
        throw new UnsupportedOperationException(
                "this compiler can only write DAGs that it compiled");
    }

    /** Returns the readable source that {@code --out X.java} writes, by file name. */
    SortedMap<String, String> sources(Compiled compiled);
}
