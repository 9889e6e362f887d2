package io.runink.api.web;

import io.runink.api.command.Callback;
import java.net.URI;
import java.util.Optional;

/** The API and the console of this node. */
@Callback
public interface WebServer {

    /** Returns the server's URL with a trailing slash; empty while it is not listening. */
    Optional<URI> address();
}
