package io.runink.api.dag;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.parameter.Parameter;
import io.runink.api.scheme.Schemes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compiled pipeline, as stored in {@code dag.json}.
 *
 * @param format the format version; see {@link #FORMAT}
 * @param scenario the scenario's name
 * @param herd the herd that the scenario specifies; may be empty
 * @param labels the labels from {@code @module}
 * @param contracts all contracts that the nodes use
 * @param nodes the nodes, in topological order
 * @param edges the edges between the nodes
 * @param requirements the required plugins
 * @param sources the hexadecimal SHA-256 of each scenario and contract file, by file name
 * @param policy the timeout, retries and assertions of its runs
 * @param authorities the secrets and hosts of each node that has any
 * @param proposal the proposed triggers; null if the scenario specifies none
 * @param placement the resource and node requirements; null for default resources on any node
 * @param parameters the declared parameters
 */
public record Dag(
        int format,
        String scenario,
        String herd,
        SortedMap<String, String> labels,
        List<Contract> contracts,
        List<Node> nodes,
        List<Edge> edges,
        List<Requirement> requirements,
        SortedMap<String, String> sources,
        RunPolicy policy,
        SortedMap<String, Authority> authorities,
        @Nullable Proposal proposal,
        @Nullable Placement placement,
        List<Parameter> parameters) {

    /** The base format version. */
    public static final int FORMAT = 3;

    /**
     * The format version of partitioned pipelines. Older versions would treat {@code {day}} as a
     * literal file name.
     */
    public static final int PARTITIONED = 4;

    /** The format version of pipelines that append files to directories, for the same reason. */
    public static final int APPENDING = PARTITIONED;

    /**
     * The minimum format version of pipelines whose sinks can reject rows. Older slices would never
     * close the edge from those sinks to the dead-letter queue.
     */
    public static final int REFUSING = 5;

    /**
     * The minimum format version of pipelines with node or resource requirements. Older versions
     * would run them on any node with default resources.
     */
    public static final int PLACED = 6;

    /** The format version of pipelines with {@code since} on local files; older ones ignore it. */
    public static final int NEW_FILES = 7;

    /** The minimum format version of pipelines whose queries use threads. */
    public static final int THREADED = NEW_FILES;

    /** The format version of pipelines with connections or parameters, which a run must bind. */
    public static final int BOUND = 8;

    /** The format version of pipelines with {@link Program} descriptions, tasks or workflows. */
    public static final int PROGRAMS = 9;

    /** The format version of pipelines with change sources, which older ones would read whole. */
    public static final int CHANGES = 10;

    /**
     * The format version of pipelines with references or stored masks. Older versions would run
     * them without comparing the masks with those of the stored rows.
     */
    public static final int REFERENCES = 11;

    /**
     * The label that lists the sinks that receive unmasked personal data without the scenario's
     * permission, as {@code sink: email, phone; other: email}, or {@link #NO_PERSONAL_IN_CLEAR}. A
     * pipeline with personal columns but without this label was compiled before the check existed.
     */
    public static final String PERSONAL_IN_CLEAR = "personal-in-clear";

    /** The value of {@link #PERSONAL_IN_CLEAR} if every personal column is masked or permitted. */
    public static final String NO_PERSONAL_IN_CLEAR = "none";

    public Dag {
        Objects.requireNonNull(scenario, "scenario is null");
        Objects.requireNonNull(herd, "herd is null");
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        contracts = List.copyOf(contracts);
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
        requirements = List.copyOf(requirements);
        sources = Collections.unmodifiableSortedMap(new TreeMap<>(sources));
        Objects.requireNonNull(policy, "policy is null");
        authorities = Collections.unmodifiableSortedMap(new TreeMap<>(authorities));
        parameters = parameters == null ? List.of() : List.copyOf(parameters);
    }

    /** Creates a pipeline without parameters. */
    public Dag(
            int format,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<Contract> contracts,
            List<Node> nodes,
            List<Edge> edges,
            List<Requirement> requirements,
            SortedMap<String, String> sources,
            RunPolicy policy,
            SortedMap<String, Authority> authorities,
            @Nullable Proposal proposal,
            @Nullable Placement placement) {
        this(
                format,
                scenario,
                herd,
                labels,
                contracts,
                nodes,
                edges,
                requirements,
                sources,
                policy,
                authorities,
                proposal,
                placement,
                List.of());
    }

    /** Creates a pipeline without placement requirements. */
    public Dag(
            int format,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<Contract> contracts,
            List<Node> nodes,
            List<Edge> edges,
            List<Requirement> requirements,
            SortedMap<String, String> sources,
            RunPolicy policy,
            SortedMap<String, Authority> authorities,
            @Nullable Proposal proposal) {
        this(
                format,
                scenario,
                herd,
                labels,
                contracts,
                nodes,
                edges,
                requirements,
                sources,
                policy,
                authorities,
                proposal,
                null);
    }

    /** Creates a pipeline without proposed triggers. */
    public Dag(
            int format,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<Contract> contracts,
            List<Node> nodes,
            List<Edge> edges,
            List<Requirement> requirements,
            SortedMap<String, String> sources,
            RunPolicy policy,
            SortedMap<String, Authority> authorities) {
        this(
                format,
                scenario,
                herd,
                labels,
                contracts,
                nodes,
                edges,
                requirements,
                sources,
                policy,
                authorities,
                null);
    }

    /** Creates a pipeline whose nodes need no secrets or hosts. */
    public Dag(
            int format,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<Contract> contracts,
            List<Node> nodes,
            List<Edge> edges,
            List<Requirement> requirements,
            SortedMap<String, String> sources,
            RunPolicy policy) {
        this(
                format,
                scenario,
                herd,
                labels,
                contracts,
                nodes,
                edges,
                requirements,
                sources,
                policy,
                new TreeMap<>());
    }

    /** Creates a pipeline without a timeout, retries or assertions. */
    public Dag(
            int format,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<Contract> contracts,
            List<Node> nodes,
            List<Edge> edges,
            List<Requirement> requirements,
            SortedMap<String, String> sources) {
        this(
                format,
                scenario,
                herd,
                labels,
                contracts,
                nodes,
                edges,
                requirements,
                sources,
                RunPolicy.NONE);
    }

    /** Returns whether any contract has a sensitive column. */
    public boolean personal() {
        return contracts.stream().flatMap(it -> it.fields().stream()).anyMatch(Field::sensitive);
    }

    /**
     * Returns whether the pipeline may write unmasked personal data. A herd that {@linkplain
     * io.runink.api.herd.Herd#masksPersonalData requires masking} rejects such a pipeline.
     */
    public boolean mayShowPersonalData() {
        return !NO_PERSONAL_IN_CLEAR.equals(
                labels.getOrDefault(PERSONAL_IN_CLEAR, personal() ? "" : NO_PERSONAL_IN_CLEAR));
    }

    /** Returns a contract by name. A DAG contains every contract that its nodes use. */
    public Contract contract(String name) {
        for (Contract contract : contracts) {
            if (contract.name().equals(name)) {
                return contract;
            }
        }
        throw new IllegalArgumentException("no contract '" + name + "'");
    }

    /** Returns a node by name. */
    public Node node(String name) {
        for (Node node : nodes) {
            if (node.name().equals(name)) {
                return node;
            }
        }
        throw new IllegalArgumentException("no node '" + name + "'");
    }

    /**
     * Returns a copy in which some datasets have other URIs, and possibly other formats.
     *
     * @param uris the replacement URIs by node; other nodes are unchanged
     */
    public Dag at(Map<String, String> uris) {
        return with(
                labels,
                nodes.stream().map(it -> DagEdits.at(it, uris.get(it.name()))).toList(),
                DagEdits.authoritiesAt(this, uris));
    }

    /**
     * Returns a copy with an option set on some sources or sinks.
     *
     * @param values the option's value, by node
     */
    public Dag with(String option, Map<String, String> values) {
        return with(
                labels,
                nodes.stream().map(it -> DagEdits.with(it, option, values.get(it.name()))).toList(),
                edges);
    }

    /** Returns a copy for a subset of the rows, without run assertions or dataset-level rules. */
    public Dag ofSomeRows() {
        return DagEdits.ofSomeRows(this);
    }

    /** Returns a copy with the given labels, nodes and edges. */
    Dag with(SortedMap<String, String> otherLabels, List<Node> others, List<Edge> otherEdges) {
        return new Dag(
                format,
                scenario,
                herd,
                otherLabels,
                contracts,
                others,
                otherEdges,
                requirements,
                sources,
                policy,
                authorities,
                proposal,
                placement,
                parameters);
    }

    /** Returns a copy with the given labels, nodes and authorities. */
    public Dag with(
            SortedMap<String, String> otherLabels,
            List<Node> others,
            SortedMap<String, Authority> granted) {
        return new Dag(
                format,
                scenario,
                herd,
                otherLabels,
                contracts,
                others,
                edges,
                requirements,
                sources,
                policy,
                granted,
                proposal,
                placement,
                parameters);
    }

    Dag with(RunPolicy other) {
        return DagEdits.copy(this, contracts, other);
    }

    /** Returns a copy that declares parameters, in a format that supports them. */
    public Dag withParameters(List<Parameter> declared) {
        return DagEdits.copy(
                this, declared.isEmpty() ? format : Math.max(format, BOUND), herd, declared);
    }

    /**
     * Returns a copy that runs in a herd. The herd is not written to the jar, so the digest is the
     * same in every herd.
     *
     * @param name the herd; empty to return this pipeline
     * @throws io.runink.api.error.RuninkException if the scenario specifies another herd
     */
    public Dag inHerd(String name) {
        return name.isEmpty() || name.equals(herd) ? this : DagEdits.inHerd(this, name);
    }

    /** Returns the connection that the URI of one of its nodes refers to. */
    public Optional<String> connection(String uri) {
        return DatasetUri.connection(uri)
                .filter(_ -> format >= BOUND)
                .filter(name -> parameters.stream().noneMatch(it -> it.name().equals(name)));
    }

    /** Returns whether a node's dataset is in an external system, even if it is not yet bound. */
    public boolean external(Node node) {
        return RemoteUri.parse(Placeholders.uri(node)).isPresent()
                || authority(node.name()).unbound();
    }

    /** Returns the traits that its connectors declared when it was compiled. */
    public Schemes schemes() {
        return Schemes.recorded(labels);
    }

    /** Returns the secrets and hosts of a node. */
    public Authority authority(String node) {
        return authorities.getOrDefault(node, Authority.NONE);
    }

    /** Returns the nodes of one kind, in topological order. */
    public <N extends Node> Stream<N> nodes(Class<N> kind) {
        return nodes.stream().filter(kind::isInstance).map(kind::cast);
    }
}
