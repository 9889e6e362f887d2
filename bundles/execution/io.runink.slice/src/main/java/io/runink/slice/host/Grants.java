package io.runink.slice.host;

import io.runink.api.error.RuninkException;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.FileNames;
import io.runink.api.slice.Repairs;
import io.runink.json.Json;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.StagingFile;
import io.runink.support.erasure.Suppression;
import io.runink.support.run.KnownRows;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The descriptors of a claim, each paired with the endpoint that describes its purpose. */
public final class Grants {

    private final List<Endpoint> endpoints;
    private final List<Grant> grants;

    public Grants(Claim claim, List<Grant> grants) {
        this.endpoints = claim.endpoints();
        this.grants = List.copyOf(grants);
        if (endpoints.size() != grants.size()) {
            throw Failures.claim(
                    "the claim lists "
                            + endpoints.size()
                            + " descriptors, but "
                            + grants.size()
                            + " were received");
        }
    }

    public Grant of(Endpoint endpoint) {
        return grants.get(endpoints.indexOf(endpoint));
    }

    /** One end of an edge: its description in the claim, and its descriptor. */
    public record End(Endpoint endpoint, Grant grant) {}

    /**
     * Returns this slice's end of an edge.
     *
     * @param memory the endpoint's role if the slices share memory
     * @param stream the endpoint's role otherwise
     * @param parallel the zero-based index among the edges between the two nodes, in DAG order
     */
    public End of(
            Endpoint.Role memory, Endpoint.Role stream, String from, String to, int parallel) {
        return IntStream.range(0, endpoints.size())
                .filter(i -> {
                    Endpoint it = endpoints.get(i);
                    return (it.role() == memory || it.role() == stream)
                            && it.from().equals(from)
                            && it.to().equals(to);
                })
                .skip(parallel)
                .mapToObj(i -> new End(endpoints.get(i), grants.get(i)))
                .findFirst()
                .orElseThrow(() -> missing(stream, from + " to " + to));
    }

    /** Returns whether the claim has a dedicated incoming edge from one node to another. */
    public boolean hasEdge(String from, String to) {
        return endpoints.stream()
                .filter(it ->
                        it.role() == Endpoint.Role.RING_IN || it.role() == Endpoint.Role.EDGE_IN)
                .anyMatch(it -> it.from().equals(from) && it.to().equals(to));
    }

    /** Returns the endpoint that provides a source's files. */
    public Endpoint source(String node) {
        return endpoints.stream()
                .filter(e -> e.role() == Endpoint.Role.INPUT || e.role() == Endpoint.Role.INPUTS)
                .filter(e -> e.from().equals(node))
                .findFirst()
                .orElseThrow(() -> missing(Endpoint.Role.INPUT, node));
    }

    /** Returns the shell of a source that runs a program. */
    public Optional<SourceContext.Shell> shell(String node) throws IOException {
        if (endpoints.stream()
                .noneMatch(e -> e.role() == Endpoint.Role.COMMAND_IN && e.to().equals(node))) {
            return Optional.empty();
        }
        return Optional.of(
                new SourceContext.Shell(
                        of(endpointTo(Endpoint.Role.COMMAND_OUT, node)).input(),
                        of(endpointTo(Endpoint.Role.COMMAND_IN, node)).output()));
    }

    /** Returns the file names of each source that has several files. */
    public Map<String, List<String>> files() throws IOException {
        for (int i = 0; i < endpoints.size(); i++) {
            if (endpoints.get(i).role() == Endpoint.Role.FILES) {
                try (InputStream text = grants.get(i).input()) {
                    return Json.read(text.readAllBytes(), FileNames.class).bySource();
                }
            }
        }
        return Map.of();
    }

    /** Returns a replay's repairs for a source, or empty if all rows are read unchanged. */
    public Optional<Repairs> repairs(String source) throws IOException {
        return json(Endpoint.Role.REPAIRS, source, Repairs.class);
    }

    /** Returns the rows of a source that earlier runs have rejected, if it must look for any. */
    public Optional<KnownRows> knownRows(String source) throws IOException {
        return json(Endpoint.Role.KNOWN_ROWS, source, KnownRows.class);
    }

    private <T> Optional<T> json(Endpoint.Role role, String source, Class<T> type)
            throws IOException {
        for (int i = 0; i < endpoints.size(); i++) {
            if (endpoints.get(i).role() == role && endpoints.get(i).from().equals(source)) {
                try (InputStream text = grants.get(i).input()) {
                    return Optional.of(Json.read(text.readAllBytes(), type));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the descriptor of the erased keys, if the slice must compare its rows with any. */
    public Optional<Grant> erasedKeys() {
        return only(Endpoint.Role.ERASED_KEYS);
    }

    /** Reads the comparisons with erased keys. */
    public List<Suppression.Comparison> erased() throws IOException {
        Optional<Grant> grant = erasedKeys();
        if (grant.isEmpty()) {
            return List.of();
        }
        try (InputStream message = new BufferedInputStream(grant.get().input())) {
            return Suppression.read(message);
        }
    }

    /** Returns the slice's scratch space, if it was granted any. */
    public Optional<Endpoint> scratch() {
        return endpoints.stream().filter(e -> e.role() == Endpoint.Role.SPILL).findFirst();
    }

    /** Returns the destination of the flight recording, if one was requested. */
    public Optional<Grant> recording() {
        return only(Endpoint.Role.RECORDING);
    }

    /** Returns the destination for the origins of the rows that sinks wrote, if requested. */
    public Optional<Grant> origins() {
        return only(Endpoint.Role.ORIGINS);
    }

    /** Returns the staging file of a sink whose commit this slice completes, or {@code NONE}. */
    public StagingFile staging(String node) {
        return IntStream.range(0, endpoints.size())
                .filter(i -> endpoints.get(i).role() == Endpoint.Role.OUTPUT)
                .filter(i -> endpoints.get(i).to().equals(node))
                .mapToObj(i -> (StagingFile) new GrantedStaging(grants.get(i)))
                .findFirst()
                .orElse(StagingFile.NONE);
    }

    private Optional<Grant> only(Endpoint.Role role) {
        return IntStream.range(0, endpoints.size())
                .filter(i -> endpoints.get(i).role() == role)
                .mapToObj(grants::get)
                .findFirst();
    }

    /** Returns the descriptors of secrets or credentials, by name. */
    Map<String, Grant> named(Endpoint.Role role) {
        Map<String, Grant> secrets = new HashMap<>();
        for (int i = 0; i < endpoints.size(); i++) {
            if (endpoints.get(i).role() == role) {
                secrets.put(endpoints.get(i).from(), grants.get(i));
            }
        }
        return secrets;
    }

    /**
     * Returns access to the granted hosts, if any. If the slice has a private network, this also
     * makes the hosts reachable for libraries that open their own sockets.
     */
    public Network network() throws IOException {
        for (int i = 0; i < endpoints.size(); i++) {
            Endpoint.Role role = endpoints.get(i).role();
            if (role == Endpoint.Role.NETWORK || role == Endpoint.Role.OWN_NETWORK) {
                GrantedNetwork network = new GrantedNetwork(grants.get(i).socket().descriptor());
                if (role == Endpoint.Role.OWN_NETWORK) {
                    HostListeners.open(network, List.of(endpoints.get(i).to().split(",", -1)));
                }
                return network;
            }
        }
        return Network.NONE;
    }

    public Endpoint endpointTo(Endpoint.Role role, String node) {
        return endpoints.stream()
                .filter(e -> e.role() == role && e.to().equals(node))
                .findFirst()
                .orElseThrow(() -> missing(role, node));
    }

    /** Shuts down all descriptors, so that neither this slice nor its peers remain blocked. */
    public void cancel() {
        grants.forEach(Grant::cancel);
    }

    /** Closes all descriptors. */
    public void close() {
        grants.forEach(Grant::close);
    }

    private static RuninkException missing(Endpoint.Role role, String node) {
        return Failures.claim("the claim has no " + role + " descriptor for '" + node + "'");
    }
}
