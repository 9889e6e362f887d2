package io.runink.control.binding;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.ConnectionError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.ParameterError;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import io.runink.api.scheme.FileEncoding;
import io.runink.control.error.ControlError;
import io.runink.control.partition.PartitionFiller;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds the partition, connections and parameters of a request. */
public final class RequestBinder {

    private RequestBinder() {}

    /** Returns whether the request can be bound only once its herd is known. */
    public static boolean needsHerd(RunRequest request) {
        return request.archive().dag().format() >= Dag.BOUND
                || !request.parameters().isEmpty()
                || Stream.concat(
                                request.inputs().values().stream(),
                                request.outputs().values().stream())
                        .anyMatch(it -> DatasetUri.connection(it).isPresent());
    }

    /**
     * Returns the request with its bound DAG, the connections that it uses, and the values of all
     * parameters. Its replacement URIs keep the names of connections.
     *
     * @throws RuninkException listing the problems
     */
    public static RunRequest bind(RunRequest request, Herd herd) {
        RunRequest filled = PartitionFiller.fill(request);
        DagArchive archive = request.archive();
        Dag dag = archive.dag();
        Bindings bindings =
                Bindings.of(herd, dag, request.parameters(), filled.inputs(), filled.outputs())
                        .partitioned(request.partition(), request.zone());
        List<Problem> problems =
                new ArrayList<>(
                        (request.dryRun() ? withoutOutputs(bindings, dag) : bindings)
                                .problems(dag));
        bindings.replaced().forEach((node, uri) -> refuseParameters(dag, node, uri, problems));
        request.connections()
                .forEach((name, earlier) -> {
                    Connection now = bindings.connections().get(name);
                    if (now != null
                            && !now.location(dag.schemes())
                                    .equals(earlier.location(dag.schemes()))) {
                        problems.add(
                                ConnectionError.ADDRESS_CHANGED.problem(
                                        ("connection '%s' was '%s' in the original "
                                                        + "run, but is now '%s'")
                                                .formatted(
                                                        name,
                                                        earlier.location(dag.schemes()),
                                                        now.location(dag.schemes())),
                                        "restore the address, or run the scenario again"));
                    }
                });
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        return filled.toBuilder()
                .archive(
                        new DagArchive(
                                TaskNode.resolve(bindings.declared(dag), request.workspace()),
                                archive.digest(),
                                archive.jar()))
                .connections(bindings.connections())
                .parameters(bindings.parameters())
                .build();
    }

    /** Replacement URIs take no values, so the runs of all values would share one dataset. */
    private static void refuseParameters(Dag dag, String node, String uri, List<Problem> problems) {
        for (Parameter parameter : dag.parameters()) {
            if (uri.contains("{" + parameter.name() + "}")) {
                problems.add(
                        ParameterError.MISPLACED.problem(
                                "parameter '%s' is not allowed in the --input or --output of '%s'"
                                        .formatted(parameter.name(), node),
                                "write its value instead, or use it in the scenario's URI"));
            }
        }
    }

    /** A dry run discards its outputs, so they need no connection. */
    private static Bindings withoutOutputs(Bindings bindings, Dag dag) {
        SortedMap<String, String> replaced = new TreeMap<>(bindings.replaced());
        dag.nodes().stream()
                .filter(it -> !(it instanceof Node.Source))
                .forEach(it -> replaced.put(it.name(), FileEncoding.JSON.uri(DatasetUri.DISCARD)));
        return new Bindings("", bindings.connections(), bindings.parameters(), replaced);
    }

    /**
     * Returns a trigger with the addresses of the connections that its URIs refer to. Outside of an
     * environment, braces are ordinary text unless the DAG uses connections or parameters.
     */
    public static Trigger bind(Trigger trigger, Dag dag, Herd herd) {
        if (herd.environment() == null && dag.format() < Dag.BOUND) {
            return trigger;
        }
        return new Trigger(
                trigger.schedule(),
                trigger.zone(),
                trigger.spread(),
                trigger.datasets().stream().map(it -> bind(it, herd)).toList(),
                trigger.arrivals().stream()
                        .map(it -> new Trigger.Arrival(bind(it.uri(), herd), it.settled()))
                        .toList(),
                trigger.hook(),
                trigger.stale());
    }

    private static String bind(String uri, Herd herd) {
        return Bindings.require(
                uri, herd.connections(), it -> it.isEmpty() || uri.startsWith(it + "://"));
    }

    /**
     * Rejects outputs of an environment that belong to a connection of another herd. Grants do not
     * cover this: directories need none, and two databases can have the same host. A herd may
     * always write below its own connections, so that no other herd can stop it; only development
     * yields to a connection with a longer address.
     *
     * @param written the absolute URIs that the run writes
     * @param workspaces returns the known workspaces of another herd
     */
    public static void checkOutputs(
            List<String> written,
            Herd herd,
            Collection<Herd> herds,
            Path workspace,
            Function<Herd, Set<Path>> workspaces) {
        Environment environment = herd.environment();
        if (environment == null) {
            return;
        }
        List<Problem> problems = new ArrayList<>();
        for (String uri : written) {
            int own = longest(herd, uri, workspace);
            if (own > 0 && !environment.name().equals(Environment.DEFAULT)) {
                continue;
            }
            // The other herd is not named, because the caller may not be allowed to see it.
            if (herds.stream()
                    .filter(it -> !it.name().equals(herd.name()) && !it.connections().isEmpty())
                    .anyMatch(it ->
                            bases(workspaces.apply(it), workspace)
                                    .anyMatch(base -> longest(it, uri, base) > own))) {
                problems.add(
                        ConnectionError.OTHER_HERD.problem(
                                ("herd '%s' cannot write to '%s', which belongs to a "
                                                + "connection of another herd")
                                        .formatted(herd.name(), uri),
                                "write through a connection of this environment, or "
                                        + "select the other environment with --env"));
            }
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    /** A herd that has not used its directories yet may belong to the workspace of this run. */
    private static Stream<Path> bases(Set<Path> known, Path workspace) {
        return known.isEmpty() ? Stream.of(workspace) : known.stream();
    }

    /** Returns the workspaces in which a herd's relative directories are or have been resolved. */
    public static Set<Path> workspaces(Herd herd, BarnImage image) {
        Stream<String> deployed =
                image.automation().deployments().values().stream()
                        .map(Deployed::deployment)
                        .filter(it -> it.herd().equals(herd.name()))
                        .map(Deployment::workspace);
        Stream<String> used =
                image.runs().values().stream()
                        .filter(it -> it.herd().equals(herd.name()))
                        .flatMap(it -> Stream.ofNullable(it.origin()))
                        .filter(it ->
                                it.connections().values().stream()
                                        .anyMatch(one -> one.scheme().isEmpty()))
                        .map(RunOrigin::workspace);
        return Stream.concat(deployed, used).distinct().map(Path::of).collect(Collectors.toSet());
    }

    private static int longest(Herd herd, String uri, Path workspace) {
        return herd.connections().values().stream()
                .flatMap(it -> it.match(uri, workspace).stream())
                .max(Integer::compare)
                .orElse(0);
    }

    /** Rejects a user's run that lineage and compliance reports would take for an internal one. */
    public static void checkDirectories(RunRequest request, List<String> written) {
        if (RunAttributes.of(request).internal()) {
            return;
        }
        Stream.concat(written.stream(), Stream.of(request.workspace().toString()))
                .filter(InternalPurpose::scratch)
                .findFirst()
                .ifPresent(it -> {
                    throw ControlError.RESERVED_DIRECTORY.exception(
                            "'"
                                    + it
                                    + "' is in a directory whose name is reserved for internal"
                                    + " runs",
                            "rename the directory; to retry an internal run, repeat the"
                                    + " command that started it");
                });
    }
}
