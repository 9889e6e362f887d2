package io.runink.barn.state;

import io.runink.api.barn.BarnCommand.PutDataKey;
import io.runink.api.barn.BarnCommand.PutSecret;
import io.runink.api.barn.BarnCommand.RemoveSecret;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord.DataKeyPut;
import io.runink.api.barn.BarnRecord.SecretPut;
import io.runink.api.barn.BarnRecord.SecretRemoved;
import io.runink.api.barn.Governance;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.Vault;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides and replays changes to vaults. All methods are pure, and secrets arrive encrypted. */
final class Vaults {

    /** Maximum number of secrets per herd, because each change copies the vault. */
    static final int SECRETS_MAX = 10_000;

    private Vaults() {}

    static Decision decide(PutDataKey put, BarnImage image) {
        if (!image.herds().containsKey(put.herd())) {
            return Decider.unknownHerd(put.herd());
        }
        return put.number() == image.governance().vault(put.herd()).newest() + 1
                ? Decision.change(new DataKeyPut(put.herd(), put.number(), put.key()))
                : overtaken("data key " + put.number(), put.herd());
    }

    static Decision decide(PutSecret put, BarnImage image) {
        if (!image.herds().containsKey(put.herd())) {
            return Decider.unknownHerd(put.herd());
        }
        Vault vault = image.governance().vault(put.herd());
        SealedSecret now = vault.secrets().get(put.name());
        SealedSecret next = put.secret();
        if (now == null && vault.secrets().size() >= SECRETS_MAX) {
            return Decision.refuse(
                    BarnError.VAULT_FULL.problem(
                            "herd '%s' has reached the limit of '%d' secrets"
                                    .formatted(put.herd(), SECRETS_MAX),
                            "remove some with 'runi secrets remove NAME'"));
        }
        boolean follows = next.version() == (now == null ? 1 : now.version() + 1);
        boolean sealedAnew =
                now != null && next.version() == now.version() && next.key() > now.key();
        return next.key() == vault.newest() && (follows || sealedAnew)
                ? Decision.change(new SecretPut(put.herd(), put.name(), next))
                : overtaken("secret '" + put.name() + "'", put.herd());
    }

    static Decision decide(RemoveSecret remove, BarnImage image) {
        return image.governance().vault(remove.herd()).secrets().containsKey(remove.name())
                ? Decision.change(new SecretRemoved(remove.herd(), remove.name()))
                : Decision.refuse(
                        BarnError.UNKNOWN_SECRET.problem(
                                "herd '%s' has no secret '%s'"
                                        .formatted(remove.herd(), remove.name()),
                                "see 'runi secrets list'"));
    }

    private static Decision overtaken(String what, String herd) {
        return Decision.refuse(
                BarnError.VAULT_CHANGED.problem(
                        what + " of herd '" + herd + "' was modified concurrently",
                        "nothing was changed; try again"));
    }

    static Governance replay(Governance governance, DataKeyPut put) {
        Vault vault = governance.vault(put.herd());
        SortedMap<Integer, DataKey> keys = new TreeMap<>(vault.keys());
        keys.put(put.number(), put.key());
        return with(governance, put.herd(), keys, vault.secrets());
    }

    static Governance replay(Governance governance, SecretPut put) {
        Vault vault = governance.vault(put.herd());
        SortedMap<String, SealedSecret> secrets = new TreeMap<>(vault.secrets());
        secrets.put(put.name(), put.secret());
        return with(governance, put.herd(), vault.keys(), secrets);
    }

    static Governance replay(Governance governance, SecretRemoved removed) {
        Vault vault = governance.vault(removed.herd());
        SortedMap<String, SealedSecret> secrets = new TreeMap<>(vault.secrets());
        secrets.remove(removed.name());
        return with(governance, removed.herd(), vault.keys(), secrets);
    }

    /** Replaces a herd's vault, and drops unused data keys other than the newest. */
    private static Governance with(
            Governance governance,
            String herd,
            SortedMap<Integer, DataKey> keys,
            SortedMap<String, SealedSecret> secrets) {
        SortedMap<Integer, DataKey> needed = new TreeMap<>();
        needed.put(keys.lastKey(), keys.get(keys.lastKey()));
        if (keys.size() > 1) {
            secrets.values().forEach(it -> needed.put(it.key(), keys.get(it.key())));
        }
        SortedMap<String, Vault> vaults = new TreeMap<>(governance.vaults());
        vaults.put(herd, new Vault(needed, secrets));
        return new Governance(
                vaults,
                governance.policies(),
                governance.sessions(),
                governance.facts(),
                governance.datasets());
    }
}
