package io.runink.api.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.Assignment;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The values that turn a compiled DAG into the DAG that a run executes.
 *
 * @param partition the partition; empty to leave its placeholders unfilled
 * @param connections the connections that the DAG or the replacement URIs refer to, by name
 * @param parameters the values of all parameters of the DAG, by name
 * @param replaced the replacement URIs by node, which may refer to connections
 * @param zone the time zone of the partition; empty unless it can affect a placeholder
 */
public record Bindings(
        String partition,
        SortedMap<String, Connection> connections,
        SortedMap<String, String> parameters,
        SortedMap<String, String> replaced,
        String zone) {

    /** The prefix of the labels that record, after it, the connection of each bound node. */
    public static final String CONNECTION_LABEL = "connection:";

    private static final Bindings NONE =
            new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public Bindings {
        Objects.requireNonNull(partition, "partition is null");
        connections = Collections.unmodifiableSortedMap(new TreeMap<>(connections));
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        replaced = Collections.unmodifiableSortedMap(new TreeMap<>(replaced));
        // Bindings with the same effect must be equal.
        if (zone == null || zone.isEmpty() || !dependsOn(partition, ZoneId.of(zone))) {
            zone = "";
        }
    }

    /** Creates bindings whose partition is in UTC. */
    public Bindings(
            String partition,
            SortedMap<String, Connection> connections,
            SortedMap<String, String> parameters,
            SortedMap<String, String> replaced) {
        this(partition, connections, parameters, replaced, "");
    }

    private static boolean dependsOn(String partition, ZoneId zone) {
        return PartitionKey.parse(partition).filter(it -> it.dependsOn(zone)).isPresent();
    }

    /** Returns the bindings that a stored run recorded. */
    public static Bindings of(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null
                ? NONE
                : new Bindings(
                        origin.partition(),
                        origin.connections(),
                        origin.parameters(),
                        merged(origin.inputs(), origin.outputs()),
                        origin.again().getOrDefault(RunOrigin.ZONE, ""));
    }

    /** Returns the bindings of an assignment. */
    public static Bindings of(Assignment assignment) {
        Assignment.Bound bound = assignment.bound();
        String zone = assignment.again().getOrDefault(RunOrigin.ZONE, "UTC");
        return bound == null
                ? NONE.partitioned(assignment.partition(), ZoneId.of(zone))
                : new Bindings(
                        assignment.partition(),
                        bound.connections(),
                        bound.parameters(),
                        bound.replaced(),
                        zone);
    }

    /**
     * Returns the bindings that a request or deployment would have now, without a partition.
     *
     * @param given the specified values of parameters
     * @throws io.runink.api.error.RuninkException if a parameter is missing, unknown or invalid
     */
    public static Bindings of(
            Herd herd,
            Dag dag,
            Map<String, String> given,
            Map<String, String> inputs,
            Map<String, String> outputs) {
        SortedMap<String, String> replaced = merged(inputs, outputs);
        SortedMap<String, Connection> used = new TreeMap<>(herd.connections());
        used.keySet().retainAll(new ConnectionBinding(dag, used, replaced).names());
        return new Bindings(
                "", used, Parameters.resolve(dag.parameters(), given, herd.parameters()), replaced);
    }

    /** Binds only the connections of a DAG. Unknown ones remain in braces. */
    public static Dag connect(Dag dag, Map<String, Connection> connections) {
        return new ConnectionBinding(dag, connections, Map.of()).bound();
    }

    /** Returns the problems of a DAG's references to connections, without binding parameters. */
    public static List<Problem> problems(Dag dag, Map<String, Connection> connections) {
        return new ConnectionBinding(dag, connections, Map.of()).problems();
    }

    /** Replaces the connection in a URI with its address; returns any other URI unchanged. */
    public static String expand(String uri, Map<String, Connection> connections) {
        return DatasetUri.connection(uri)
                .map(connections::get)
                .map(it -> it.expand(uri))
                .orElse(uri);
    }

    /**
     * Replaces the connection in a URI that is not part of a DAG, such as that of a trigger.
     *
     * @param schemes accepts the scheme of the connection's address, which is empty for a directory
     * @throws io.runink.api.error.RuninkException if the URI cannot use the connection
     */
    public static String require(
            String uri, Map<String, Connection> connections, Predicate<String> schemes) {
        Optional<String> name = DatasetUri.connection(uri);
        Optional<Problem> problem =
                name.flatMap(it ->
                        ConnectionBinding.problem(
                                "'" + uri + "'",
                                uri,
                                it,
                                connections.get(it),
                                connection -> schemes.test(connection.scheme())));
        if (problem.isPresent()) {
            throw new RuninkException(problem.get());
        }
        return expand(uri, connections);
    }

    /** Returns the connection that a node of a bound DAG uses; empty for none. */
    public static String connection(Dag bound, Node node) {
        return bound.labels().getOrDefault(CONNECTION_LABEL + node.name(), "");
    }

    private static SortedMap<String, String> merged(
            Map<String, String> inputs, Map<String, String> outputs) {
        SortedMap<String, String> merged = new TreeMap<>(inputs);
        merged.putAll(outputs);
        return merged;
    }

    /** Returns a copy for a partition. */
    public Bindings partitioned(String part) {
        return new Bindings(part, connections, parameters, replaced, zone);
    }

    /** Returns a copy for a partition of a time zone. */
    public Bindings partitioned(String part, ZoneId in) {
        return new Bindings(part, connections, parameters, replaced, in.getId());
    }

    /** Fills the placeholders of the partition in a string. */
    public String fill(String text) {
        return PartitionKey.parse(partition).map(it -> it.fill(text, zoneId())).orElse(text);
    }

    private ZoneId zoneId() {
        return zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone);
    }

    /** Returns the DAG that a run executes, given the DAG in its jar. */
    public Dag effective(Dag dag) {
        return declared(dag).at(replacements());
    }

    /** Returns the replacement URIs by node, with the partition and the connections' addresses. */
    public SortedMap<String, String> replacements() {

        SortedMap<String, String> uris = new TreeMap<>(replaced);
        uris.replaceAll((_, uri) -> expand(fill(uri), connections));
        return uris;
    }

    /** Returns the {@link #effective} DAG, but with the URIs that the scenario specifies. */
    public Dag declared(Dag dag) {
        Dag connected = new ConnectionBinding(dag, connections, replaced).bound();
        // Parameters come last, so that braces in their values are never interpreted.
        return ParameterBinding.bind(
                PartitionKey.parse(partition)
                        .map(it -> Placeholders.fill(connected, it, zoneId()))
                        .orElse(connected),
                parameters);
    }

    /** Returns the problems of the connections that a run of the DAG needs. */
    public List<Problem> problems(Dag dag) {
        return new ConnectionBinding(dag, connections, replaced).problems();
    }
}
