package io.runink.agent;

import io.runink.agent.depot.SecretFetcher;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeResponder;
import io.runink.api.node.NodeSecret;
import io.runink.api.secret.Sealer;
import io.runink.api.secret.SecretProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Seals this node's file secrets for another node that executes a run submitted here. */
@Component(service = NodeResponder.class)
public final class SecretResponder implements NodeResponder {

    private final Barn barn;
    private final SecretFiles files;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Sealer sealer;

    @Activate
    public SecretResponder(@Reference KernelInfo kernel, @Reference Barn barn) {
        this(barn, new SecretFiles(kernel), null);
    }

    SecretResponder(Barn barn, SecretFiles files, @Nullable Sealer sealer) {
        this.barn = barn;
        this.files = files;
        this.sealer = sealer;
    }

    /** Returns whether the name refers to a herd's secret rather than to some other file. */
    private static boolean named(NodeSecret secret) {
        return !secret.herd().startsWith(".") && SecretProvider.validName(secret.name());
    }

    @Override
    public String topic() {
        return SecretFetcher.TOPIC;
    }

    /** Handles a request of the form: name of the executing node, a space, the storage. */
    @Override
    public byte[] answer(byte[] question) throws IOException {
        String[] asked = new String(question, StandardCharsets.UTF_8).split(" ", 2);
        NodeSecret secret =
                NodeSecret.parse(asked[asked.length - 1])
                        .filter(it -> it.node().equals(barn.node()))
                        .filter(SecretResponder::named)
                        .filter(it -> files.version(it.herd(), it.name()).equals(it.version()))
                        .orElseThrow(() -> new IOException("this node has no such secret"));
        Sealer own = sealer;
        byte[] value = files.open(secret.herd(), secret.name()).orElse(new byte[0]);
        try {
            // If this node created its own key, other nodes could not decrypt later secrets.
            if (own == null || !own.ready() || value.length == 0) {
                throw new IOException("this node cannot seal a secret");
            }
            return own.seal(secret.place(asked[0]), value).getBytes(StandardCharsets.UTF_8);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }
}
