package io.runink.api.error;

import java.security.cert.CertificateException;

/** Explains TLS failures that the choice of a Java runtime can cause. */
public final class TrustStoreHint {

    private TrustStoreHint() {}

    /**
     * Returns a clause to append to a remedy. Release packages include a runtime that does not
     * trust the authorities that an administrator has added to the system.
     */
    public static String text() {
        return "; without 'ca', " + store();
    }

    /** Returns a clause for a failure, or an empty string unless a certificate has caused it. */
    public static String of(Throwable failure) {
        for (Throwable it = failure; it != null; it = it.getCause()) {
            if (it instanceof CertificateException) {
                return "; by default, " + store();
            }
        }
        return "";
    }

    private static String store() {
        String standard = System.getProperty("java.home") + "/lib/security/cacerts";
        return "the trust store is '%s', and RUNINK_JDK selects another JDK with its trust store"
                .formatted(System.getProperty("javax.net.ssl.trustStore", standard));
    }
}
