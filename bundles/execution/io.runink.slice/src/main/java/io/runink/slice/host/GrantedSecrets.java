package io.runink.slice.host;

import io.runink.api.error.RuninkException;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.RoleCredentials;
import io.runink.json.Json;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The secrets sent with a claim. Each is wiped as soon as it is no longer needed. A role's
 * credentials are the secret named by its ARN, and are requested from the agent on every use.
 * Thread-safe.
 */
public final class GrantedSecrets implements Secrets, AutoCloseable {

    private final Map<String, byte[]> values = new TreeMap<>();
    private final Map<String, Grant> roles;

    public GrantedSecrets(Grants grants) throws IOException {
        roles = grants.named(Endpoint.Role.CREDENTIALS);
        for (Map.Entry<String, Grant> secret : grants.named(Endpoint.Role.SECRET).entrySet()) {
            values.put(secret.getKey(), secret.getValue().message());
            secret.getValue().close();
        }
    }

    @Override
    public byte[] open(String name) {
        Grant role = roles.get(name);
        return role == null ? stored(name) : request(role);
    }

    private static byte[] request(Grant role) {
        RoleCredentials response;
        try {
            response = Json.read(role.request(), RoleCredentials.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!response.problems().isEmpty()) {
            throw new RuninkException(response.problems());
        }
        return response.secret().getBytes(StandardCharsets.UTF_8);
    }

    private synchronized byte[] stored(String name) {
        byte[] value = values.get(name);
        return value == null ? NONE.open(name) : value.clone();
    }

    @Override
    public synchronized List<String> names() {
        return List.copyOf(values.keySet());
    }

    /** Wipes all secrets except the given ones. */
    public synchronized void retain(Set<String> names) {
        values.forEach((name, value) -> {
            if (!names.contains(name)) {
                Arrays.fill(value, (byte) 0);
            }
        });
        values.keySet().retainAll(names);
    }

    /** Gives up all secrets and roles except the given ones. */
    public void restrict(Set<String> names) {
        retain(names);
        roles.forEach((role, grant) -> {
            if (!names.contains(role)) {
                grant.close();
            }
        });
    }

    @Override
    public void close() {
        restrict(Set.of());
    }
}
