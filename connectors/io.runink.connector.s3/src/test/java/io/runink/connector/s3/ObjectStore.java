package io.runink.connector.s3;

import com.adobe.testing.s3mock.S3MockApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.catalina.connector.Connector;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Adobe S3Mock on loopback, which does not verify signatures. This class uses plain HTTP rather
 * than the connector's client.
 */
public final class ObjectStore {

    public static final String BUCKET = "lake";

    private final Path folder;
    private final ConfigurableApplicationContext server;
    private final HttpClient client = HttpClient.newHttpClient();

    private ObjectStore(Path folder, ConfigurableApplicationContext server) {
        this.folder = folder;
        this.server = server;
    }

    /** Started on first use. */
    private static final class Shared {

        static final ObjectStore STORE = launch();

        private static ObjectStore launch() {
            try {
                ObjectStore store = start();
                Runtime.getRuntime().addShutdownHook(new Thread(store::stop));
                store.request("PUT", BUCKET, "");
                return store;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public static ObjectStore shared() {
        return Shared.STORE;
    }

    private static ObjectStore start() throws IOException {
        Path folder = Files.createTempDirectory("objects");
        ConfigurableApplicationContext server =
                new SpringApplicationBuilder(S3MockApplication.class)
                        .bannerMode(Banner.Mode.OFF)
                        .registerShutdownHook(false)
                        // Its port without TLS would listen on all interfaces.
                        .initializers(
                                it -> it.getBeanFactory().addBeanPostProcessor(new LoopbackOnly()))
                        .run(
                                "--logging.level.root=ERROR",
                                "--server.address=127.0.0.1",
                                "--server.port=0",
                                "--http.port=0",
                                "--com.adobe.testing.s3mock.store.root=" + folder);
        return new ObjectStore(folder, server);
    }

    private static final class LoopbackOnly implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof Connector connector) {
                connector.setProperty("address", "127.0.0.1");
            }
            return bean;
        }
    }

    private void stop() {
        server.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return server.getBean(Connector.class).getLocalPort();
    }

    /** Returns the TLS port, whose certificate is not signed by a CA. */
    public int tlsPort() {
        return Integer.parseInt(server.getEnvironment().getRequiredProperty("local.server.port"));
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
                                    .header(
                                            "Content-Type",
                                            path.endsWith("?versioning")
                                                    ? "application/xml"
                                                    : "application/octet-stream")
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
        request("PUT", bucket, "");
        request(
                "PUT",
                bucket + "?versioning",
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
        return all(request("GET", BUCKET + "?uploads&prefix=" + prefix, ""));
    }

    private static List<String> all(byte[] xml) {
        return Pattern.compile("<Key>([^<]*)</Key>")
                .matcher(new String(xml, StandardCharsets.UTF_8))
                .results()
                .map((MatchResult it) -> it.group(1))
                .toList();
    }
}
