package io.runink.agent.role;

import io.runink.api.error.RuninkException;
import io.runink.api.secret.SecretProvider;
import io.runink.api.slice.RoleCredentials;
import io.runink.json.Json;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one slice the credentials of one role whenever it requests them. The request carries no
 * information, so a slice cannot choose another role.
 */
public final class CredentialSocket {

    private static final Logger LOG = LoggerFactory.getLogger(CredentialSocket.class);

    /** A partitioned sink requests credentials for each file. Sessions last at least 15 minutes. */
    private static final Duration REUSE = Duration.ofMinutes(1);

    private static final int SEND_MILLIS_MAX = 5_000;

    private final SecretProvider secrets;
    private final String herd;
    private final String role;
    private final InstantSource clock;
    private String secret = "";
    private Instant reusedUntil = Instant.MIN;

    public CredentialSocket(SecretProvider secrets, String herd, String role, InstantSource clock) {
        this.secrets = secrets;
        this.herd = herd;
        this.role = role;
        this.clock = clock;
    }

    /** Returns the slice's end, which the caller closes. Serves until all its copies are closed. */
    public int open() {
        int[] ends = Posix.datagramPair();
        Thread.ofPlatform().daemon().name("role-credentials").start(() -> serve(ends[0]));
        return ends[1];
    }

    private void serve(int socket) {
        try {
            Optional<Received> request = Posix.receive(socket, 1);
            while (request.isPresent()) {
                request.get().descriptors().forEach(Posix::close);
                Posix.send(socket, Json.bytes(response()), List.of(), SEND_MILLIS_MAX);
                request = Posix.receive(socket, 1);
            }
        } catch (RuninkException e) {
            LOG.debug("a slice no longer accepts credentials for '{}'", role, e);
        } finally {
            Posix.close(socket);
        }
    }

    private RoleCredentials response() {
        try {
            if (!clock.instant().isBefore(reusedUntil)) {
                secret = new String(secrets.open(herd, role).orElseThrow(), StandardCharsets.UTF_8);
                reusedUntil = clock.instant().plus(REUSE);
            }
            return new RoleCredentials(secret, List.of());
        } catch (RuninkException e) {
            return new RoleCredentials("", e.problems());
        }
    }
}
