package io.runink.slice.host;

import io.runink.api.error.RuninkException;
import io.runink.posix.Posix;
import io.runink.posix.StreamSockets;
import io.runink.slice.error.Failures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets libraries that open their own sockets reach the granted hosts. Each host gets a listener on
 * the slice's private loopback interface, and a name that resolves to it. The agent accepts the
 * connections.
 */
final class HostListeners {

    private HostListeners() {}

    /**
     * Opens the listeners for the duration of the claim.
     *
     * @param hosts the granted hosts
     */
    static void open(GrantedNetwork network, List<String> hosts) throws IOException {
        HostAddresses addresses = new HostAddresses(hosts);
        Set<InetSocketAddress> open = new HashSet<>();
        for (String host : hosts) {
            int port = Integer.parseInt(host.substring(host.lastIndexOf(':') + 1));
            InetSocketAddress place = new InetSocketAddress(addresses.of(host), port);
            // 'localhost' and 127.0.0.1 share a listener.
            if (open.add(place)) {
                listen(network, host, place);
            }
        }
        SliceHostResolver.serve(addresses, network);
    }

    private static void listen(GrantedNetwork network, String host, InetSocketAddress place)
            throws IOException {
        int listener;
        try {
            listener = StreamSockets.listen(place.getAddress().getAddress(), place.getPort());
        } catch (RuninkException e) {
            // The agent could not prepare this network, and reports that. Streams still work.
            Failures.log("libraries will not be able to connect to '" + host + "'", e);
            return;
        }
        try {
            network.relay(host, listener);
        } finally {
            Posix.close(listener);
        }
    }
}
