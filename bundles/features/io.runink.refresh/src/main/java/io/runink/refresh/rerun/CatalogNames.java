package io.runink.refresh.rerun;

import io.runink.api.dag.PartitionKey;
import io.runink.api.error.RuninkException;
import io.runink.service.lineage.TraceError;
import io.runink.service.refresh.RefreshError;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Accepts every name that the catalog accepts, such as a directory or an alias. Reading the catalog
 * takes time, so it is asked only about a name that no output has.
 *
 * @param catalog returns the URI of the dataset that has a name
 */
public record CatalogNames(UnaryOperator<String> catalog) {

    /** Applies an action to a name, or else to the URI that the catalog has for it. */
    public <T> T resolve(String name, Function<String, T> action) {
        try {
            return action.apply(name);
        } catch (RuninkException e) {
            String uri =
                    !name.isEmpty()
                                    && e.problems()
                                            .getFirst()
                                            .code()
                                            .equals(RefreshError.UNKNOWN.code())
                            ? find(name)
                            : name;
            // The name of one partition must not select all of them.
            if (uri.equals(name)
                    || (uri.contains("*")
                            && !PartitionKey.within(uri).containsAll(PartitionKey.within(name)))) {
                throw e;
            }
            return action.apply(uri);
        }
    }

    private String find(String name) {
        try {
            return catalog.apply(name);
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(TraceError.UNKNOWN.code())) {
                return name;
            }
            throw e;
        }
    }
}
