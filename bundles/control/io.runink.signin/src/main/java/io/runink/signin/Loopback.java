package io.runink.signin;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Recognizes loopback host names and addresses without a DNS lookup. */
final class Loopback {

    private Loopback() {}

    /** Whether the host of an authority, such as {@code localhost:7400}, is this machine. */
    static boolean host(@Nullable String authority) {
        if (authority == null) {
            return false;
        }
        String host = authority.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]{1,5}$", "");
        return host.equals("localhost")
                || host.equals("[::1]")
                || host.matches("127(\\.[0-9]{1,3}){3}");
    }
}
