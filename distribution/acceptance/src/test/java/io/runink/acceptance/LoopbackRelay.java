package io.runink.acceptance;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Makes the test's loopback servers reachable in a network namespace, through Unix sockets. */
final class LoopbackRelay {

    private LoopbackRelay() {}

    /** Runs in the namespace until its input ends. Each argument is a socket named after a port. */
    public static void main(String[] sockets) throws IOException {
        for (String socket : sockets) {
            int port = Integer.parseInt(Path.of(socket).getFileName().toString());
            serve(
                    ServerSocketChannel.open().bind(loopback(port)),
                    UnixDomainSocketAddress.of(socket));
        }
        System.out.println("ready");
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    /**
     * Relays ports into the namespaces of the first nodes.
     *
     * @param folder where to create the sockets
     * @param started receives what the caller must close
     */
    static void start(
            Collection<Integer> ports,
            Namespaces networks,
            int nodes,
            Path folder,
            List<AutoCloseable> started)
            throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> relay =
                new ArrayList<>(
                        List.of(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                "target/test-classes",
                                LoopbackRelay.class.getName()));
        for (int port : ports) {
            Path socket = folder.resolve(Integer.toString(port));
            started.add(offer(socket, port));
            relay.add(socket.toString());
        }
        for (int node = 1; node <= nodes; node++) {
            Process process =
                    new ProcessBuilder(
                                    Trade.concat(
                                            relay.toArray(String[]::new), networks.inside(node)))
                            .start();
            started.add(process::destroy);
            if (!"ready".equals(process.inputReader().readLine())) {
                throw new IOException("the relay of node " + node + " did not start");
            }
        }
    }

    /** Offers a port of the test's namespace at a socket. */
    private static ServerSocketChannel offer(Path socket, int port) throws IOException {
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(socket));
        serve(server, loopback(port));
        return server;
    }

    private static SocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static void serve(ServerSocketChannel server, SocketAddress target) {
        Thread.startVirtualThread(() -> {
            try {
                while (server.isOpen()) {
                    SocketChannel client = server.accept();
                    SocketChannel other = SocketChannel.open(target);
                    Thread.startVirtualThread(() -> copy(client, other));
                    Thread.startVirtualThread(() -> copy(other, client));
                }
            } catch (IOException e) {
                // The test has ended.
            }
        });
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try (from;
                to) {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
        } catch (IOException e) {
            // The other direction has closed the connection.
        }
    }
}
