package io.runink.api.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

final class TrustStoreHintTest {
    @Test
    void onlyACertificateFailureNamesTheTrustStore() {
        IOException untrusted =
                new IOException(new SSLHandshakeException("", new CertificateException()));

        assertThat(TrustStoreHint.of(untrusted)).contains("cacerts", "RUNINK_JDK");
        assertThat(TrustStoreHint.of(new IOException("refused"))).isEmpty();
    }
}
