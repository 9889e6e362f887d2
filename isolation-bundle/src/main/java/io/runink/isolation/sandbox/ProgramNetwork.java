package io.runink.isolation.sandbox;

import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets an unmodified program reach its declared hosts. Each host gets an address on the sandbox's
 * loopback interface, a line in {@code /etc/hosts} and a listener, on which the agent accepts.
 */
public final class ProgramNetwork {

    private static final String PERL = "/usr/bin/perl";

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /** The number of sendmsg, for which Perl has no function. */
    private static final String SENDMSG =
            System.getProperty("os.arch", "").equals("aarch64") ? "211" : "46";

    /**
     * Opens the listeners, passes each to the egress proxy on descriptor 3, and execs the program.
     * A socket belongs to the network namespace of its creator, which a multithreaded agent cannot
     * enter without root. Perl starts in 2 ms, and this script needs none of its modules.
     */
    private static final String LISTEN =
            """
            my ($sendmsg, $count) = splice @ARGV, 0, 2;
            $^F = 3;
            open my $agent, '+<&=', 3 or die "no egress socket: $!\\n";
            for (1 .. $count) {
                my ($host, $address, $port) = splice @ARGV, 0, 3;
                my $socket;
                socket($socket, 2, 1, 0)
                    && bind($socket, pack 'S n C4 x8', 2, $port, split /\\./, $address)
                    && listen($socket, 128)
                    or warn("runi: '$host' is unreachable from the sandbox: $!\\n"), next;
                my $rights = pack 'Q i i i x4', 20, 1, 1, fileno $socket;
                my $text = pack 'P Q', $host, length $host;
                my $message = pack 'x16 P Q P Q x8', $text, 1, $rights, 24;
                syscall(0 + $sendmsg, 3, $message, 0) > 0 && sysread($agent, my $reply, 4096)
                    or die "the agent did not accept a listener: $!\\n";
            }
            exec { $ARGV[0] } @ARGV;
            die "$ARGV[0]: $!\\n";
            """;

    /** Programs that use descriptor 3 do not need listeners, so this is only a warning. */
    private static final String NO_PERL =
            "echo 'runi: ordinary clients cannot reach the declared hosts; install "
                    + PERL
                    + "' >&2; exec \"$@\"";

    private final List<String> hosts;
    private final Map<String, String> addresses = new LinkedHashMap<>();

    /**
     * Assigns the addresses. Hosts may share a port, so each name gets its own.
     *
     * @param hosts the names or IPv4 addresses, each with its port
     */
    public ProgramNetwork(List<String> hosts) {
        this.hosts = hosts;
        addresses.put("localhost", "127.0.0.1");
        hosts.forEach(host -> literal(name(host)).ifPresent(it -> addresses.put(name(host), it)));
        int next = 1;
        for (String host : hosts) {
            while (!addresses.containsKey(name(host))) {
                next++;
                String address = "127.0." + (next >> 8) + "." + (next & 0xFF);
                if (!addresses.containsValue(address)) {
                    addresses.put(name(host), address);
                }
            }
        }
        addresses.putIfAbsent(SandboxCommand.HOSTNAME, "127.0.0.1");
    }

    private static Optional<String> literal(String name) {
        try {
            return Optional.of(Inet4Address.ofLiteral(name).getHostAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String name(String host) {
        return host.substring(0, host.lastIndexOf(':')).toLowerCase(Locale.ROOT);
    }

    private static String port(String host) {
        return host.substring(host.lastIndexOf(':') + 1);
    }

    /** Returns the addresses that the loopback interface lacks. */
    public List<String> foreignAddresses() {
        return addresses.values().stream().filter(it -> !it.startsWith("127.")).distinct().toList();
    }

    /** Returns whether the listeners require a change to the network namespace. */
    public boolean privileged() {
        return !foreignAddresses().isEmpty()
                || hosts.stream()
                        .anyMatch(it -> Integer.parseInt(port(it)) < FIRST_UNPRIVILEGED_PORT);
    }

    String hostsFile() {
        StringBuilder lines = new StringBuilder();
        addresses.forEach((name, address) -> lines.append(address + " " + name + "\n"));
        return lines.toString();
    }

    /** Returns a prefix that opens the listeners and then execs the command that follows. */
    List<String> listening(String sh) {
        if (hosts.isEmpty()) {
            return List.of();
        }
        if (!Files.isExecutable(Path.of(PERL))) {
            return List.of(sh, "-c", NO_PERL, "sh");
        }
        List<String> listeners = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (String host : hosts) {
            String address = addresses.getOrDefault(name(host), "");
            // 'localhost' and 127.0.0.1 share a listener.
            if (taken.add(address + ":" + port(host))) {
                listeners.addAll(List.of(host, address, port(host)));
            }
        }
        List<String> chain = new ArrayList<>(List.of(PERL, "-e", LISTEN, "--", SENDMSG));
        chain.add(Integer.toString(taken.size()));
        chain.addAll(listeners);
        return List.copyOf(chain);
    }
}
