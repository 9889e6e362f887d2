package io.runink.api.web;

import java.net.URI;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** The API and the console of this node. */
@ConsumerType
public interface WebServer {

    /** Returns the server's URL with a trailing slash; empty while it is not listening. */
    Optional<URI> address();
}
