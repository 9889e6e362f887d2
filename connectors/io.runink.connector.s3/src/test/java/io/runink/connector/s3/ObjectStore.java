package io.runink.connector.s3;

import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * MinIO on loopback. Its buckets accept unsigned requests, and those that are signed with {@link
 * #USER} and {@link #SECRET}. This class uses plain HTTP rather than the connector's client.
 */
public final class ObjectStore {

    public static final String BUCKET = "lake";

    /** The only access key ID. */
    public static final String USER = "tester";

    public static final String SECRET = "a secret access key";

    private static final int START_SECONDS_MAX = 120;

    private final Path folder;
    private final int port;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int tlsPort;

    private ObjectStore(FixtureDirectory directory) {
        this.folder = directory.path();
        this.port = Integer.parseInt(directory.get("port"));
    }

    /** Started on first use. */
    private static final class Shared {

        static final ObjectStore STORE =
                new ObjectStore(SharedFixtures.ofModule().get("minio", ObjectStore::start));
    }

    /** Returns the store that all test JVMs use concurrently. Each class has its own keys. */
    public static ObjectStore shared() {
        return Shared.STORE;
    }

    private static void start(FixtureDirectory directory) throws IOException {
        Path program = TestServers.program("minio");
        Path folder = directory.path();
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        ProcessBuilder minio =
                new ProcessBuilder(
                        program.toString(),
                        "server",
                        "--address=127.0.0.1:" + port,
                        folder.resolve("data").toString());
        Map<String, String> environment = minio.environment();
        environment.clear();
        environment.put("HOME", folder.toString());
        environment.put("MINIO_ROOT_USER", USER);
        environment.put("MINIO_ROOT_PASSWORD", SECRET);
        environment.put("MINIO_UPDATE", "off");
        // The console would listen on all interfaces.
        environment.put("MINIO_BROWSER", "off");
        environment.put("MINIO_API_ODIRECT", "off");
        // Otherwise it preallocates a gigabyte of buffers.
        environment.put("MINIO_CI_CD", "on");
        directory.put("port", port);
        ObjectStore store = new ObjectStore(directory);
        store.await(directory.start(minio, "server.log"));
        store.create(BUCKET);
    }

    private void await(Process server) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        while (server.isAlive() && System.nanoTime() < deadline) {
            try {
                request("GET", "minio/health/cluster", "");
                return;
            } catch (UncheckedIOException e) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
        throw new IOException(
                "MinIO did not start: " + Files.readString(folder.resolve("server.log")));
    }

    /** Creates a bucket that anyone may use. */
    private void create(String bucket) {
        signedPut(bucket, "");
        signedPut(
                bucket + "?policy=",
                """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                 "Action": "s3:*", "Resource": ["arn:aws:s3:::%1$s", "arn:aws:s3:::%1$s/*"]}]}
                """
                        .formatted(bucket));
    }

    /** Uses curl, because other modules' tests have no signer on their class path. */
    private void signedPut(String path, String body) {
        try {
            Process curl =
                    new ProcessBuilder(
                                    "curl",
                                    "-q",
                                    "-sS",
                                    "--fail-with-body",
                                    "--noproxy",
                                    "*",
                                    "-m60",
                                    "-XPUT",
                                    "--aws-sigv4",
                                    "aws:amz:us-east-1:s3",
                                    "-u" + USER + ":" + SECRET,
                                    "-Hx-amz-content-sha256: UNSIGNED-PAYLOAD",
                                    "-Hcontent-type: application/octet-stream",
                                    "--data-raw",
                                    body,
                                    "http://127.0.0.1:" + port + "/" + path)
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (curl.onExit().join().exitValue() != 0) {
                throw new IOException("PUT " + path + ": " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return port;
    }

    /** Returns a TLS port whose certificate is not signed by a CA. It serves no objects. */
    public synchronized int tlsPort() {
        if (tlsPort == 0) {
            try {
                tlsPort =
                        UntrustedEndpoint.start(
                                Files.createTempDirectory(folder, "tls").resolve("server.p12"));
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
        return tlsPort;
    }

    /** Returns the URI of a key. */
    public String address(String key) {
        return "s3://127.0.0.1:" + port() + "/" + BUCKET + "/" + key;
    }

    private byte[] request(String method, String path, String body) {
        return request(method, path, body.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] request(String method, String path, byte[] body) {
        try {
            HttpResponse<byte[]> answer =
                    client.send(
                            HttpRequest.newBuilder(
                                            URI.create("http://127.0.0.1:" + port() + "/" + path))
                                    .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofByteArray());
            if (answer.statusCode() >= 300) {
                throw new IOException(
                        method
                                + " "
                                + path
                                + ": "
                                + answer.statusCode()
                                + new String(answer.body(), StandardCharsets.UTF_8));
            }
            return answer.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String path(String key) {
        String encoded = URLEncoder.encode(key, StandardCharsets.UTF_8);
        return BUCKET + "/" + encoded.replace("+", "%20").replace("%2F", "/");
    }

    public void put(String key, byte[] bytes) {
        request("PUT", path(key), bytes);
    }

    public void put(String key, String text) {
        put(key, text.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] get(String key) {
        return request("GET", path(key), "");
    }

    /** Creates another bucket, with versioning. */
    void createVersioned(String bucket) {
        create(bucket);
        signedPut(
                bucket + "?versioning=",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
    }

    public void delete(String key) {
        request("DELETE", path(key), "");
    }

    /** Returns the keys with a prefix. */
    public List<String> keys(String prefix) {
        return all(request("GET", BUCKET + "?list-type=2&prefix=" + prefix, ""));
    }

    /** Returns the keys of unfinished uploads with a prefix. */
    public List<String> uploads(String prefix) {
        // MinIO treats a prefix as a whole key.
        return all(request("GET", BUCKET + "?uploads", "")).stream()
                .filter(it -> it.startsWith(prefix))
                .toList();
    }

    private static List<String> all(byte[] xml) {
        return Pattern.compile("<Key>([^<]*)</Key>")
                .matcher(new String(xml, StandardCharsets.UTF_8))
                .results()
                .map((MatchResult it) -> it.group(1))
                .toList();
    }
}
