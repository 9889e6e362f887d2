package io.runink.web.http;

import io.runink.api.access.Principal;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Collects the fields of the access log while a request is processed. */
public final class AccessEntry {

    private final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    private volatile @Nullable Principal who;
    private volatile String route = "";

    /** Returns the request ID, which the response also contains. */
    public String id() {
        return id;
    }

    /** Returns the authenticated caller, or null. */
    public @Nullable Principal who() {
        return who;
    }

    /** Returns the route's pattern, without the caller's values; empty if no route matched. */
    public String route() {
        return route;
    }

    public void caller(Principal caller) {
        this.who = caller;
    }

    public void route(String pattern) {
        this.route = pattern;
    }
}
