package io.runink.compliance.cluster;

import io.runink.api.node.HomeReplica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Erases from files of the home, so that every node's copy is replaced. */
public final class ReplicatedFiles {

    /** A change to files. */
    public interface Edit<T> {
        T apply() throws IOException;
    }

    /** Overwrites the matching words of a file, and returns a count. */
    public interface Redactor {
        int mask(Path file, Predicate<String> personal) throws IOException;
    }

    private ReplicatedFiles() {}

    /** See {@link HomeReplica#change}. */
    public static <T> T change(HomeReplica replica, Path file, Edit<T> edit) throws IOException {
        try {
            return replica.change(
                    List.of(file),
                    () -> {
                        try {
                            return edit.apply();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Masks a file. In a cluster it is searched first: most have no match, and a change is costly.
     */
    public static int mask(
            HomeReplica replica, Path file, Predicate<String> personal, Redactor redactor)
            throws IOException {
        boolean[] found = {!replica.active()};
        if (replica.active()) {
            redactor.mask(
                    file,
                    word -> {
                        found[0] |= personal.test(word);
                        return false;
                    });
        }
        return found[0] ? change(replica, file, () -> redactor.mask(file, personal)) : 0;
    }
}
