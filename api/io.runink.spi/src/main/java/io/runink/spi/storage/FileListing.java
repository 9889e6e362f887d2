package io.runink.spi.storage;

import io.runink.api.dag.RemoteUri;
import io.runink.api.error.RuninkException;
import io.runink.api.files.FileSelection;
import io.runink.api.files.FileSelection.Doubt;
import io.runink.api.files.UnreadFiles;
import io.runink.api.files.UnreadFiles.Entry;
import io.runink.api.files.UnreadFiles.Reason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of a URI. As for local files, it is tried as a file, then as a directory, then as a
 * pattern.
 *
 * @param files the selected files, sorted by name
 * @param selection the rules that have selected them; null if the URI names one file
 * @param doubt null if the URI is probably what its author meant
 * @param links the number of links to directories that may have selected files
 */
record FileListing(
        List<StoredFile> files,
        UnreadFiles unread,
        @Nullable FileSelection selection,
        @Nullable Doubt doubt,
        int links) {

    /** Each file uses about 300 bytes of a slice's memory. */
    private static final int FILES_MAX = 100_000;

    /** One page of an object store, so that the report of unread files costs one request. */
    private static final int NEIGHBORS_MAX = 1_000;

    static FileListing of(Storage storage, String uri) throws IOException {
        String name = name(uri);
        FileListing listing = of(storage, uri, name);
        // An object's name can contain '//' and '/./', so the URI is first taken literally.
        String normalized = FileSelection.normalized(name);
        return listing.files.isEmpty() && !normalized.equals(name)
                ? of(storage, uri, normalized)
                : listing;
    }

    private static FileListing of(Storage storage, String uri, String name) throws IOException {
        FilePattern address = FilePattern.of(name);
        List<StoredFile> exact = new ArrayList<>();
        Search directory = new Search(FileSelection.inDirectory(name), uri);
        Search pattern = new Search(FileSelection.of(name), uri);
        List<Search> searches = address.wild() ? List.of(directory, pattern) : List.of(directory);
        storage.list(
                address.prefix(),
                file -> {
                    if (file.name().equals(name) && !name.endsWith("/")) {
                        exact.add(file);
                    }
                    searches.forEach(it -> it.add(file));
                },
                special -> searches.forEach(it -> it.addSpecial(special)));
        if (!exact.isEmpty()) {
            return new FileListing(exact, UnreadFiles.NONE, null, null, 0);
        }
        if (directory.exists || !address.wild()) {
            return directory.result();
        }
        pattern.addNeighbors(storage);
        return pattern.result();
    }

    /** Returns the part of a URI that identifies files. */
    static String name(String uri) {
        return RemoteUri.parse(uri).map(RemoteUri::name).orElse("");
    }

    /** Returns the URI of one file of a dataset. */
    static String uri(String dataset, StoredFile file) {
        return dataset.substring(0, dataset.length() - name(dataset).length()) + file.name();
    }

    /** Sorts the listed names for one reading of the URI. */
    private static final class Search {

        private final FileSelection selection;
        private final String uri;
        private final List<StoredFile> files = new ArrayList<>();
        private final UnreadFiles.Collector unread = new UnreadFiles.Collector();
        private boolean exists;
        private boolean belowMatch;
        private int neighbors;
        private int links;

        Search(FileSelection selection, String uri) {
            this.selection = selection;
            this.uri = uri;
        }

        void add(StoredFile file) {
            if (!file.name().startsWith(selection.directory())) {
                return;
            }
            exists = true;
            selection.skipped(file.name()).ifPresentOrElse(this::skip, () -> select(file));
        }

        private void skip(Entry entry) {
            unread.add(entry);
            belowMatch = belowMatch || (files.isEmpty() && selection.belowMatch(entry));
        }

        void addSpecial(String name) {
            if (name.startsWith(selection.directory())) {
                String within = name.substring(selection.directory().length());
                Entry entry = selection.skipped(name).orElse(new Entry(within, Reason.SPECIAL));
                skip(entry);
                links += entry.reason() == Reason.SPECIAL && name.endsWith("/") ? 1 : 0;
            }
        }

        /** Adds the entries of the directory that do not start with the pattern's literal text. */
        void addNeighbors(Storage storage) throws InterruptedIOException {
            String prefix = selection.prefix();
            if (prefix.equals(selection.directory())) {
                return;
            }
            Consumer<String> each =
                    name -> {
                        if (!name.startsWith(prefix)) {
                            selection.skipped(name).ifPresent(unread::add);
                        }
                        if (++neighbors == NEIGHBORS_MAX) {
                            // Only an exception ends a listing early.
                            throw tooMany(NEIGHBORS_MAX);
                        }
                    };
            try {
                storage.list(selection.directory(), it -> each.accept(it.name()), each);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException | RuninkException _) {
                // No row depends on this listing, and the login may be limited to the prefix.
            }
        }

        private void select(StoredFile file) {
            // Stores represent a directory as an empty file whose name ends in a slash.
            if (!file.name().endsWith("/")) {
                files.add(file);
            }
            if (files.size() > FILES_MAX) {
                throw tooMany(FILES_MAX);
            }
        }

        private RuninkException tooMany(int limit) {
            return StorageError.TOO_MANY_FILES.exception(
                    "'" + uri + "' matches more than " + limit + " files",
                    "narrow the pattern, for example to the files of one day");
        }

        FileListing result() {
            files.sort(Comparator.comparing(StoredFile::name, FileSelection.ORDER));
            Doubt doubt = files.isEmpty() && belowMatch ? Doubt.ONLY_DIRECTORIES : null;
            return new FileListing(files, unread.result(), selection, doubt, links);
        }
    }
}
