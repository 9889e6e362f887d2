package io.runink.spi.storage;

import io.runink.api.files.FileSelection;
import io.runink.api.files.FileSelection.Doubt;
import io.runink.api.files.UnreadFiles;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a source, listed once. Each is a split, so several can be read in parallel. */
final class FileSplits implements StoredFiles {

    private final Storage storage;
    private final SourceContext context;
    private final List<StoredFile> files;
    private final UnreadFiles unread;
    private final String bookmark;

    FileSplits(Storage storage, SourceContext context) throws IOException {
        this.storage = storage;
        this.context = context;
        boolean reads = false;
        try {
            FileListing listing = FileListing.of(storage, context.uri());
            List<StoredFile> all = listing.files();
            this.unread = listing.unread();
            Doubt doubt = listing.doubt();
            if (context.option("since").isPresent()) {
                FileBookmark before = FileBookmark.parse(context.bookmark());
                Duration lag = Lag.parse(context.option("lag").orElse(FileBookmark.DEFAULT_LAG));
                Instant now = Instant.now();
                this.files = before.unread(all, now);
                before.repeated(files).ifPresent(context.columns()::warn);
                this.bookmark = before.next(all, lag, now).toString();
            } else if (all.isEmpty()) {
                throw StorageError.NO_FILE.exception(
                        "'" + context.uri() + "' matches no files" + unread.clause(),
                        doubt != null
                                ? doubt.remedy()
                                : "run 'runi discover' to list the available files; '**/' in a"
                                        + " pattern includes subdirectories");
            } else {
                this.files = all;
                this.bookmark = "";
            }
            if (doubt != null) {
                warn(StorageError.DIRECTORIES, doubt.problem(), doubt.remedy());
            }
            warnAboutLinks(listing.links());
            warnAboutUnderscores(listing.selection());
            reads = true;
        } finally {
            if (!reads) {
                storage.close();
            }
        }
    }

    /** Spark, Hive and earlier releases skip all such names, and no list of markers is complete. */
    private void warnAboutUnderscores(@Nullable FileSelection selection) {
        if (selection == null) {
            return;
        }
        List<String> names =
                files.stream()
                        .map(StoredFile::name)
                        .filter(selection.unnamedUnderscores())
                        .toList();
        if (!names.isEmpty()) {
            String more = names.size() == 1 ? "" : " and " + (names.size() - 1) + " more";
            String named = selection.withUnderscores().substring(selection.directory().length());
            warn(
                    StorageError.UNDERSCORE,
                    ("reads '%s'%s, although other tools use a leading underscore for files that"
                                    + " are not data")
                            .formatted(names.getFirst(), more),
                    ("to skip such names, start each name of the pattern with '[!_]'; to read them"
                                    + " without this warning, write '%s' after '%s'")
                            .formatted(named, selection.directory().replaceFirst(".*/(?=.)", "")));
        }
    }

    /** A local source follows such links, so it would have more rows. */
    private void warnAboutLinks(int links) {
        if (links > 0) {
            warn(
                    StorageError.LINKS,
                    "does not follow links to directories, and has skipped " + links,
                    "to read the files of such a link, add a source whose path starts with it;"
                            + " otherwise use a pattern that does not match it");
        }
    }

    private void warn(StorageError code, String problem, String remedy) {
        context.columns().warn(code.problem("'" + context.uri() + "' " + problem, remedy));
    }

    @Override
    public int splits() {
        return files.size();
    }

    @Override
    public boolean reopens() {
        return false;
    }

    @Override
    public SourceReader open(int split) {
        return new StoredRows(context, uri(split), name(split), bytes(split), split * POSITIONS);
    }

    @Override
    public String uri(int split) {
        return FileListing.uri(context.uri(), files.get(split));
    }

    @Override
    public String name(int split) {
        return files.get(split).name();
    }

    @Override
    public InputStream bytes(int split) {
        return new StoredInput(storage, files.get(split));
    }

    @Override
    public Optional<StoredFile> file(int split) {
        return Optional.of(files.get(split));
    }

    @Override
    public UnreadFiles unread() {
        return unread;
    }

    @Override
    public String bookmark() {
        return bookmark;
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
