package io.runink.slice.host;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** The addresses of the granted hosts in a slice's private network. */
final class HostAddresses {

    private static final String LOCALHOST = "localhost";

    /** Each name gets a separate address from 127.0.0.2 up, because hosts may use the same port. */
    private static final int FIRST = 2;

    private final SequencedMap<String, Inet4Address> byName = new LinkedHashMap<>();

    /**
     * Assigns an address to each host. A host declared by IP address keeps that address.
     *
     * @param hosts the names or IPv4 addresses, each with its port
     */
    HostAddresses(List<String> hosts) {
        byName.put(LOCALHOST, loopback(1));
        for (String host : hosts) {
            literal(name(host)).ifPresent(it -> byName.put(name(host), it));
        }
        int next = FIRST;
        for (String host : hosts) {
            if (!byName.containsKey(name(host))) {
                while (byName.containsValue(loopback(next))) {
                    next++;
                }
                byName.put(name(host), loopback(next));
            }
        }
    }

    private static Inet4Address loopback(int number) {
        return Inet4Address.ofLiteral("127.0." + (number >> 8) + "." + (number & 0xFF));
    }

    private static Optional<Inet4Address> literal(String name) {
        try {
            return Optional.of(Inet4Address.ofLiteral(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns a host's name in lowercase, without the port. */
    private static String name(String host) {
        return host.substring(0, host.lastIndexOf(':')).toLowerCase(Locale.ROOT);
    }

    /** Returns the address assigned to a host. */
    Inet4Address of(String host) {
        return find(name(host)).orElseThrow();
    }

    /** Resolves a name that a library looks up. */
    Optional<Inet4Address> find(String name) {
        String asked = name.toLowerCase(Locale.ROOT);
        // A trailing dot marks a fully qualified name.
        return Optional.ofNullable(
                byName.get(asked.endsWith(".") ? asked.substring(0, asked.length() - 1) : asked));
    }

    /** Returns the name assigned to an address. */
    Optional<String> name(InetAddress address) {
        return byName.entrySet().stream()
                .filter(it -> it.getValue().equals(address))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
