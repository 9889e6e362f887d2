package io.runink.web.http;

import io.runink.api.web.WebSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Loads the certificate of the server. */
public final class Certificates {

    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

    private Certificates() {}

    /**
     * Returns a TLS context with the configured certificate, or else with the node's cluster
     * certificate.
     *
     * @param cluster called only if TLS is required and no certificate is configured
     * @return null on loopback, or if there is no certificate
     * @throws io.runink.api.error.RuninkException if a file is unusable; the message omits its
     *     content
     */
    public static @Nullable SSLContext of(
            WebSettings settings, Supplier<Optional<X509ExtendedKeyManager>> cluster) {
        Path chain = settings.certificate();
        Path key = settings.key();
        if (chain != null && key != null) {
            return context(chain, key);
        }
        return HttpServer.isLoopback(settings.host())
                ? null
                : cluster.get().map(Certificates::context).orElse(null);
    }

    /** Encodes a certificate as PEM. */
    public static String pem(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode an issued certificate", e);
        }
    }

    private static SSLContext context(KeyManager... keys) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot initialize TLS", e);
        }
    }

    private static SSLContext context(Path chain, Path key) {
        Path at = chain;
        try {
            Certificate[] certificates =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(
                                    new ByteArrayInputStream(Files.readAllBytes(chain)))
                            .toArray(Certificate[]::new);
            if (certificates.length == 0) {
                throw wrong(chain, "the file contains no certificate", null);
            }
            at = key;
            PrivateKey secret =
                    key(Files.readString(key), certificates[0].getPublicKey().getAlgorithm());
            char[] none = {};
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, none);
            store.setKeyEntry("runink", secret, none, certificates);
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, none);
            return context(keys.getKeyManagers());
        } catch (IOException e) {
            throw wrong(at, "the file cannot be read as text", e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw wrong(at, "the file has an invalid format", e);
        }
    }

    private static PrivateKey key(String pem, String algorithm) throws GeneralSecurityException {
        Matcher block = KEY.matcher(pem);
        if (!block.find()) {
            throw new IllegalArgumentException("not a PKCS #8 key");
        }
        byte[] der =
                Base64.getMimeDecoder().decode(block.group(1).getBytes(StandardCharsets.US_ASCII));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    private static RuntimeException wrong(Path file, String found, @Nullable Exception cause) {
        var wrong =
                WebError.BAD_CERTIFICATE.exception(
                        "'"
                                + file
                                + "': "
                                + found
                                + ", expected a certificate and its key in PEM format",
                        "the key must start with 'BEGIN PRIVATE KEY'; convert it with 'openssl"
                                + " pkcs8 -topk8 -nocrypt'");
        if (cause != null) {
            wrong.initCause(cause);
        }
        return wrong;
    }
}
