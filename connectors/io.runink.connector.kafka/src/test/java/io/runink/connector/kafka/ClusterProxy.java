package io.runink.connector.kafka;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A proxy that rewrites the broker's advertised address, so that all client connections pass
 * through the test kit's relay. In responses, the port follows the host.
 */
final class ClusterProxy implements AutoCloseable {

    private static final byte[] HOST = "127.0.0.1".getBytes(StandardCharsets.US_ASCII);

    private final int port;
    private final ServerSocket listener;
    private volatile int advertised;

    ClusterProxy(int port) throws IOException {
        this.port = port;
        this.advertised = port;
        this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sends clients to another port from now on. */
    void advertise(int other) {
        advertised = other;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                try {
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                    client.setTcpNoDelay(true);
                    server.setTcpNoDelay(true);
                    Thread.ofVirtual().start(() -> requests(client, server));
                    Thread.ofVirtual().start(() -> answers(server, client));
                } catch (IOException e) {
                    // This tells the client that the server is not responding.
                    client.close();
                }
            } catch (IOException e) {
                // Either closed, which ends the loop, or a client disconnected early.
            }
        }
    }

    private static void requests(Socket client, Socket server) {
        try (server;
                InputStream from = client.getInputStream();
                OutputStream to = server.getOutputStream()) {
            from.transferTo(to);
        } catch (IOException e) {
            // One side closed the connection; close the other.
        }
    }

    private void answers(Socket server, Socket client) {
        try (client;
                DataInputStream from = new DataInputStream(server.getInputStream());
                DataOutputStream to = new DataOutputStream(client.getOutputStream())) {
            while (true) {
                byte[] answer = from.readNBytes(from.readInt());
                rename(answer);
                ByteBuffer all = ByteBuffer.allocate(4 + answer.length);
                to.write(all.putInt(answer.length).put(answer).array());
            }
        } catch (EOFException e) {
            // The server has ended the connection.
        } catch (IOException e) {
            // One side closed the connection; close the other.
        }
    }

    private void rename(byte[] answer) {
        ByteBuffer all = ByteBuffer.wrap(answer);
        for (int i = 0; i + HOST.length + 4 <= answer.length; i++) {
            if (answer[i] == HOST[0]
                    && all.slice(i, HOST.length).equals(ByteBuffer.wrap(HOST))
                    && all.getInt(i + HOST.length) == port) {
                all.putInt(i + HOST.length, advertised);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
