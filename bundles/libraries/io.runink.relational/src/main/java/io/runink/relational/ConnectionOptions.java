package io.runink.relational;

/** The options with which a source or sink connects. */
public final class ConnectionOptions {

    public static final String USER = "user=text::database user";
    public static final String TLS =
            "tls=choice:verify|off:verify (default) uses TLS and checks that the server's"
                    + " certificate matches the host; off disables encryption";
    public static final String CA = "ca=file::PEM certificates to trust instead of Java's";

    private ConnectionOptions() {}
}
