package io.runink.api.node;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/** Handles requests from the nodes of the cluster, which include its workers. */
@ConsumerType
public interface NodeResponder {

    /** Returns the topic, a unique lowercase name. */
    String topic();

    /**
     * Handles a request on a dedicated thread.
     *
     * @return the response, of at most {@link NodeLink#BYTES_MAX} bytes
     * @throws IOException if the request fails; the reason is sent to the caller
     */
    byte[] answer(byte[] question) throws IOException;

    /**
     * Handles a request whose response depends on who sent it. The link calls only this method.
     *
     * @param sender the name of the requesting node, authenticated by its TLS key
     */
    default byte[] answer(String sender, byte[] question) throws IOException {
        return answer(question);
    }

    /** Returns whether restricted workers need this responder, and may use it. */
    default boolean servesRestrictedWorkers() {
        return false;
    }
}
