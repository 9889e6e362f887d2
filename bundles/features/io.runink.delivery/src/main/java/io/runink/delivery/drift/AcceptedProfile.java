package io.runink.delivery.drift;

import io.runink.api.discover.ColumnProfile;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.context.ServiceStore;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * The last accepted profile of a contract's data. It has counts and quantiles, and no other values.
 */
public final class AcceptedProfile {

    /** The stored format. */
    private record StoredProfile(List<ColumnProfile> columns) {}

    private final ServiceStore store;
    private final String name;
    private final Path file;

    /**
     * Locates the profile of a contract.
     *
     * @param herd empty if none was specified
     */
    public AcceptedProfile(ServiceStore store, String herd, String id) {
        this.store = store;
        this.name = (herd.isEmpty() ? "" : herd + "-") + id + ".json";
        this.file = store.path(FileKind.PROFILES, name);
    }

    /** Returns the columns; empty if no profile was accepted. */
    List<ColumnProfile> columns() {
        store.require(FileKind.PROFILES, name);
        return read();
    }

    private List<ColumnProfile> read() {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return Json.read(Files.readAllBytes(file), StoredProfile.class).columns();
        } catch (IOException | IllegalArgumentException e) {
            throw ServiceError.UNREADABLE.exception(
                    "'" + file + "' is not a valid accepted profile",
                    "accept a profile of known good data again with --accept");
        }
    }

    void save(List<ColumnProfile> columns) {
        change(() -> columns.stream().map(AcceptedProfile::counts).toList());
    }

    private void change(Supplier<List<ColumnProfile>> columns) {
        store.replace(FileKind.PROFILES, name, () -> Json.bytes(new StoredProfile(columns.get())));
    }

    /**
     * Removes the quantiles of columns, because in a small dataset they are values of rows.
     *
     * @return whether the profile changed
     */
    public boolean removeValues(Collection<String> names) {
        List<ColumnProfile> before = columns();
        if (withoutValues(before, names).equals(before)) {
            return false;
        }
        change(() -> withoutValues(read(), names));
        return true;
    }

    private static List<ColumnProfile> withoutValues(
            List<ColumnProfile> columns, Collection<String> names) {
        return columns.stream()
                .map(it -> names.contains(it.name()) ? it.withoutValues() : it)
                .toList();
    }

    private static ColumnProfile counts(ColumnProfile column) {
        ColumnProfile bare = column.withoutValues();
        return new ColumnProfile(
                bare.name(),
                bare.rows(),
                bare.present(),
                bare.distinct(),
                bare.least(),
                bare.most(),
                bare.longest(),
                bare.wholeDigits(),
                bare.fractionDigits(),
                bare.forms(),
                bare.frequent(),
                bare.members(),
                column.quantiles());
    }
}
