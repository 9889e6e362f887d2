package io.runink.secrets;

import io.runink.api.barn.Barn;
import io.runink.api.command.ServiceLookup;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.Sealer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Publishes the sealer. It does not wait for the Barn, so a leaderless node can be restored. */
@Component(service = Sealer.class)
public final class SealerComponent implements Sealer {

    private static final Duration LOOKUP = Duration.ofSeconds(2);

    private final ServiceLookup lookup;
    private final MasterKeyFile masterKeys =
            MasterKeyFile.of(System.getenv(), Path.of(System.getProperty("user.home")));
    private final Sealer sealer = new MasterKeySealer(masterKeys, new SecureRandom());

    @Activate
    public SealerComponent(@Reference ServiceLookup lookup) {
        this.lookup = lookup;
    }

    private Optional<MasterKeyGuard> guard() {
        return lookup.await(Barn.class, LOOKUP)
                .flatMap(barn ->
                        lookup.await(NodeLink.class, LOOKUP)
                                .map(link -> new MasterKeyGuard(barn, link, masterKeys)));
    }

    @Override
    public boolean ready() {
        return sealer.ready();
    }

    @Override
    public List<String> keyIds() {
        return sealer.keyIds();
    }

    @Override
    public String seal(String place, byte[] value) {
        if (!ready()) {
            // Without the Barn, it is unknown whether a key may be created; reading the IDs fails.
            guard().ifPresentOrElse(MasterKeyGuard::requireKeyOrFirst, masterKeys::ids);
        }
        return sealer.seal(place, value);
    }

    @Override
    public byte[] unseal(String place, String sealed) {
        if (!ready()) {
            guard().ifPresent(MasterKeyGuard::rejectWorker);
        }
        return sealer.unseal(place, sealed);
    }
}
