package io.runink.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.web.WebSettings;
import io.runink.web.http.AccessLog;
import io.runink.web.http.Certificates;
import io.runink.web.http.HttpServer;
import io.runink.web.http.Response;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsTest {

    private static final String PASSWORD = "changeit";

    @TempDir Path folder;

    private KeyStore generateKeys() throws Exception {
        Path store = folder.resolve("keys.p12");
        String keytool = Path.of(System.getProperty("java.home"), "bin/keytool").toString();
        String options =
                " -genkeypair -alias a -keyalg EC -dname CN=localhost -ext SAN=ip:127.0.0.1"
                        + " -storepass "
                        + PASSWORD
                        + " -keystore ";
        ProcessBuilder builder = new ProcessBuilder((keytool + options + store).split(" ", -1));
        assertThat(builder.inheritIO().start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        return keys;
    }

    private Path pem(String kind, byte[] der) throws Exception {
        String text = Base64.getMimeEncoder().encodeToString(der);
        return Files.writeString(
                folder.resolve(kind.replace(' ', '-') + ".pem"),
                "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }

    @Test
    void presentsTheCertificateAndUsesHttp2() throws Exception {
        KeyStore keys = generateKeys();
        Path chain = pem("CERTIFICATE", keys.getCertificate("a").getEncoded());
        Path key = pem("PRIVATE KEY", keys.getKey("a", PASSWORD.toCharArray()).getEncoded());
        WebSettings settings = new WebSettings("127.0.0.1", 0, null, chain, key);
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("a", keys.getCertificate("a"));
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        try (HttpServer server =
                        HttpServer.open(
                                settings,
                                Certificates.of(settings, Optional::empty),
                                folder.resolve("http.sock"),
                                new AccessLog(folder, name -> name),
                                call -> Response.text(200, call.header("host")));
                HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
            HttpResponse<String> response =
                    client.send(
                            HttpRequest.newBuilder(server.address()).build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(response.sslSession().orElseThrow().getProtocol()).isEqualTo("TLSv1.3");
            assertThat(response.body()).isEqualTo("127.0.0.1:" + server.port());
        }

        X509ExtendedKeyManager node = keyManager(keys);
        WebSettings everywhere = new WebSettings("0.0.0.0", 0, null, null, null);
        assertThat(Certificates.of(everywhere, () -> Optional.of(node))).isNotNull();
        assertThat(Certificates.of(everywhere, Optional::empty)).isNull();
        WebSettings here = new WebSettings("127.0.0.1", 0, null, null, null);
        assertThat(Certificates.of(here, () -> Optional.of(node))).isNull();

        WebSettings swapped = new WebSettings("127.0.0.1", 0, null, chain, chain);
        assertThatThrownBy(() -> Certificates.of(swapped, Optional::empty))
                .hasMessageContaining("RNK-WEB-003");
    }

    private static X509ExtendedKeyManager keyManager(KeyStore keys) throws Exception {
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, PASSWORD.toCharArray());
        return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    }
}
