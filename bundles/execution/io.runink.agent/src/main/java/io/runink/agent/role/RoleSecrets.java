package io.runink.agent.role;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Authority;
import io.runink.api.herd.Herd;
import io.runink.api.secret.SecretProvider;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The secrets of a run. A role's ARN resolves to new temporary credentials for that role.
 *
 * @param stored the provider of all other secrets
 * @param herds the current herds by name, so that a revoked role is no longer renewed
 * @param environment the server's environment, which specifies the node's identity
 * @param run the run ID
 */
public record RoleSecrets(
        SecretProvider stored,
        Supplier<Map<String, Herd>> herds,
        Map<String, String> environment,
        String run)
        implements SecretProvider {

    /** The limit of RoleSessionName. */
    private static final int SESSION_CHARS_MAX = 64;

    @Override
    public Optional<byte[]> open(String herd, String name) {
        if (!Authority.validRole(name)) {
            return stored.open(herd, name);
        }
        Herd current = herds.get().get(herd);
        if (current == null || !current.mayAssume(name)) {
            throw AgentError.ROLE_NOT_GRANTED.exception(
                    "herd '" + herd + "' is not granted the role '" + name + "'",
                    "add it to [grants] roles in the herd's file and run 'runi herd apply FILE'");
        }
        // The provider's audit log shows this name, and trust policies can require its prefix.
        String session = herd + "@" + run;
        session = session.substring(0, Math.min(session.length(), SESSION_CHARS_MAX));
        return Optional.of(
                new TokenService(new NodeIdentity(environment))
                        .assume(name, session)
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the environment, which may contain keys. */
    @Override
    public String toString() {
        return "secrets of run " + run;
    }
}
