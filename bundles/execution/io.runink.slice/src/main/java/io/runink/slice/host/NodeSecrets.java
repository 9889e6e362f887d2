package io.runink.slice.host;

import io.runink.api.dag.Authority;
import io.runink.spi.secret.Secrets;
import java.util.List;

/**
 * Restricts a slice's secrets to those that the scenario declares for one node.
 *
 * @param all the secrets of all nodes in the slice
 * @param own the node's secrets and role
 */
public record NodeSecrets(Secrets all, Authority own) implements Secrets {

    @Override
    public byte[] open(String name) {
        return (own.secrets().contains(name) || name.equals(own.role()) ? all : NONE).open(name);
    }

    @Override
    public List<String> names() {
        return all.names().stream().filter(own.secrets()::contains).toList();
    }
}
