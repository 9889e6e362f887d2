package io.runink.connector.s3.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.RemoteUri;
import io.runink.connector.s3.ObjectStore;
import io.runink.connector.s3.client.S3Client;
import io.runink.spi.connector.Network;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.SinkFile;
import io.runink.spi.storage.StorageContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Closes the connection while MinIO completes an upload, as the death of a committer does. */
final class InterruptedCommitIT {

    /** The trials cover the first 3 ms of the request, in which MinIO can lose the upload. */
    private static final int TRIALS = 30;

    private static final long STEP_NANOS = 100_000;

    private static final Secrets KEY =
            new Secrets() {
                @Override
                public byte[] open(String name) {
                    return ObjectStore.SECRET.getBytes(UTF_8);
                }

                @Override
                public List<String> names() {
                    return List.of("key");
                }
            };

    private final ObjectStore store = ObjectStore.shared();
    private volatile long delayNanos;

    @Test
    void theUploadIsCompletedAlthoughItsConnectionCloses() throws IOException {
        try (ServerSocket relay = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> accept(relay));
            for (int trial = 0; trial < TRIALS; trial++) {
                delayNanos = trial * STEP_NANOS;
                String run = "run" + trial;
                Target target =
                        Target.of(
                                new SinkFile(
                                        run, "barn", "lake/interrupted/", run + ".csv", false));
                try (S3Client client = client(store.port());
                        MultipartFile file = new MultipartFile(client, target, 10, 1);
                        ObjectCommitter committer =
                                new ObjectCommitter(client(relay.getLocalPort()), target)) {
                    file.write("row".getBytes(UTF_8), 0, 3);

                    committer.commit(file.prepare(), trial + 1);
                }

                assertThat(store.get(target.visible().key())).asString(UTF_8).isEqualTo("row");
            }
        }
    }

    private static S3Client client(int port) {
        return new S3Client(
                new StorageContext(
                        RemoteUri.parse("s3://127.0.0.1:" + port + "/lake/interrupted/")
                                .orElseThrow(),
                        Map.of(),
                        KEY,
                        Network.NONE,
                        Map.of("tls", List.of("off"), "user", List.of(ObjectStore.USER))));
    }

    private void accept(ServerSocket relay) {
        try {
            while (!relay.isClosed()) {
                Socket client = relay.accept();
                Socket server = new Socket(relay.getInetAddress(), store.port());
                Thread.ofPlatform().daemon().start(() -> forwardRequests(client, server));
                Thread.ofPlatform().daemon().start(() -> forwardResponses(server, client));
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    /** Closes only this direction, so that the response shows whether the store has finished. */
    private void forwardRequests(Socket client, Socket server) {
        byte[] buffer = new byte[64 * 1024];
        try {
            server.setTcpNoDelay(true);
            for (int count; (count = client.getInputStream().read(buffer)) >= 0; ) {
                server.getOutputStream().write(buffer, 0, count);
                if (new String(buffer, 0, count, UTF_8).contains("</CompleteMultipartUpload>")) {
                    LockSupport.parkNanos(delayNanos);
                    break;
                }
            }
            server.shutdownOutput();
        } catch (IOException e) {
            // The commit fails if it needed this connection.
        }
    }

    private static void forwardResponses(Socket server, Socket client) {
        try (server;
                client) {
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            // The commit fails if it needed this connection.
        }
    }
}
