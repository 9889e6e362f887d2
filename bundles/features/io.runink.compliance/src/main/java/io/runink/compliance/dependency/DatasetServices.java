package io.runink.compliance.dependency;

import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import io.runink.service.preview.RowRemoval;
import io.runink.service.preview.RowScan;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.Services;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds and removes rows in sources and outputs.
 *
 * @param secrets passes the person's key to the slices that search tables
 * @param erasures tells files that an erasure rewrote from those that a user edited
 * @param masks opens the secrets of masks as an agent does: in the vault, and then in files
 */
public record DatasetServices(
        Supplier<RowSearch> search,
        Supplier<RowScan> scan,
        Supplier<RowTracking> tracking,
        Supplier<RowRemoval> removal,
        Supplier<SecretStore> secrets,
        Supplier<ErasureLog> erasures,
        SecretProvider masks) {

    public DatasetServices(Services services) {
        this(
                services.lazy(RowSearch.class),
                services.lazy(RowScan.class),
                services.lazy(RowTracking.class),
                services.lazy(RowRemoval.class),
                services.lazy(SecretStore.class),
                services.lazy(ErasureLog.class),
                masks(
                        services.lazy(SecretProvider.class),
                        services.lazy(
                                SecretProvider.class,
                                (SecretProvider it, Boolean vault) ->
                                        (it instanceof SecretStore) == vault)));
    }

    private static SecretProvider masks(
            Supplier<SecretProvider> first, Function<Boolean, SecretProvider> providers) {
        return (herd, name) ->
                first.get().open(herd, name).or(() -> providers.apply(false).open(herd, name));
    }
}
