package io.runink.agent.egress;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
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
 * The egress proxy of a run. A slice or command that was granted hosts has a socket to it, and gets
 * a stream that is connected to the host it names. A slice with a network of its own also passes
 * listeners, one for each host: what connects to them is relayed.
 */
public final class EgressProxy implements AutoCloseable {

    /** The ports below are root's on every machine, unless its administrator lowers that. */
    private static final int FIRST_PORT_OF_USERS = 1024;

    private final SequencedMap<String, HostAccess> slices = new LinkedHashMap<>();
    private final SequencedSet<Problem> unprepared = new LinkedHashSet<>();

    /**
     * Lets a slice or command connect to hosts.
     *
     * @param slice whose, for messages
     * @param hosts that it may reach
     * @return its end of the socket, the caller's to close
     */
    public int open(String slice, List<String> hosts) {
        int[] ends = Posix.datagramPair();
        HostAccess access = new HostAccess(slice, ends[0], hosts);
        slices.put(slice, access);
        Thread.ofPlatform().daemon().name("egress-" + slice).start(access::serve);
        return ends[1];
    }

    /**
     * What a slice's end of the socket is: from level sandbox on it has a network of its own,
     * unless it talks to an engine.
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
     * Prepares the network of a slice for the listeners of its hosts, before its claim. Where the
     * machine does not give that, its connectors still get streams, so that it is a warning.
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

    /** The address of a host that is declared by it, unless every slice has it: 127.0.0.0/8. */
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

    /** Hosts that were asked for and not reached, each once: not granted, or not to be reached. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>(unprepared);
        slices.values().forEach(it -> problems.addAll(it.problems()));
        return problems;
    }

    /** Ends every connection. */
    @Override
    public void close() {
        slices.values().forEach(HostAccess::close);
    }
}
