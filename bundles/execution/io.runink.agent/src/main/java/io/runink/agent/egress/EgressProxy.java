package io.runink.agent.egress;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.posix.Posix;
import io.runink.spi.isolation.SliceProcess;
import java.net.Inet4Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * The egress proxy of a run. A slice or command that was granted hosts requests one over its socket
 * and receives a connected stream. A slice with its own network namespace also passes one listening
 * socket per host, whose connections are relayed.
 */
public final class EgressProxy implements AutoCloseable {

    /** Lower ports are privileged unless an administrator has lowered the threshold. */
    private static final int FIRST_PORT_OF_USERS = 1024;

    private final SequencedMap<String, HostAccess> slices = new LinkedHashMap<>();
    private final SequencedSet<Problem> unprepared = new LinkedHashSet<>();

    /**
     * Allows a slice to connect to hosts.
     *
     * @param slice the name of the slice, for messages
     * @param hosts the allowed hosts
     * @return the slice's end of the socket, which the caller must close
     */
    public int open(String slice, List<String> hosts) {
        return open(slice, hosts, false);
    }

    /**
     * Like {@link #open(String, List)}, but the connections remain until this proxy is closed. An
     * ordinary program does not know the socket, and may close it at any time.
     */
    public int openForProgram(String name, List<String> hosts) {
        return open(name, hosts, true);
    }

    private int open(String slice, List<String> hosts, boolean outlivesSocket) {
        int[] ends = Posix.datagramPair();
        HostAccess access = new HostAccess(slice, ends[0], hosts, outlivesSocket);
        slices.put(slice, access);
        Thread.ofPlatform().daemon().name("egress-" + slice).start(access::serve);
        return ends[1];
    }

    /**
     * Describes a slice's end of the socket. At level sandbox and above, a slice has its own
     * network namespace unless it connects to an engine.
     */
    public Endpoint endpoint(String slice, Plan plan) {
        boolean bare =
                plan.slices().stream()
                        .anyMatch(it -> it.name().equals(slice) && it.engine() != null);
        return bare || plan.isolation().compareTo(IsolationLevel.SANDBOX) < 0
                ? new Endpoint(Endpoint.Role.NETWORK, "", "", "", 0)
                : new Endpoint(
                        Endpoint.Role.OWN_NETWORK, "", String.join(",", hosts(slice)), "", 0);
    }

    private List<String> hosts(String slice) {
        return Optional.ofNullable(slices.get(slice)).map(HostAccess::hosts).orElse(List.of());
    }

    /**
     * Prepares a slice's network for the listeners of its hosts, before the claim. If the machine
     * does not allow this, connectors still receive streams, so the failure is only a warning.
     */
    public void prepare(String slice, SliceProcess process) {
        List<String> hosts = hosts(slice);
        List<String> addresses =
                hosts.stream().flatMap(it -> foreignAddress(it).stream()).distinct().toList();
        boolean low = hosts.stream().anyMatch(it -> port(it) < FIRST_PORT_OF_USERS);
        if (!low && addresses.isEmpty()) {
            return;
        }
        try {
            process.allowListening(addresses);
        } catch (RuninkException e) {
            unprepared.addAll(e.problems());
        }
    }

    /**
     * Lets the connections of a claim outlive the run. New ones still require a run.
     *
     * @param relays their owner, which must belong to a process that always has the same hosts
     * @return the claim that tells the slice so
     */
    public Claim retain(Claim claim, RetainedRelays relays) {
        Optional.ofNullable(slices.get(claim.slice().name())).ifPresent(it -> it.retain(relays));
        return claim.withEndpoints(claim.endpoints().stream().map(EgressProxy::retained).toList());
    }

    private static Endpoint retained(Endpoint it) {
        return it.role() == Endpoint.Role.OWN_NETWORK
                ? new Endpoint(it.role(), Endpoint.RETAINED, it.to(), it.uri(), it.bytes())
                : it;
    }

    /** Returns the IP address of a host given as a literal, unless it is in 127.0.0.0/8. */
    private static Optional<String> foreignAddress(String host) {
        try {
            Inet4Address address = Inet4Address.ofLiteral(name(host));
            return address.isLoopbackAddress()
                    ? Optional.empty()
                    : Optional.of(address.getHostAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static String name(String host) {
        return host.substring(0, host.lastIndexOf(':'));
    }

    static int port(String host) {
        return Integer.parseInt(host.substring(host.lastIndexOf(':') + 1));
    }

    /** Returns one problem for each requested host that was denied or unreachable. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>(unprepared);
        slices.values().forEach(it -> problems.addAll(it.problems()));
        return problems;
    }

    /** Closes all connections that are not {@linkplain #retain retained}. */
    @Override
    public void close() {
        slices.values().forEach(HostAccess::close);
    }
}
