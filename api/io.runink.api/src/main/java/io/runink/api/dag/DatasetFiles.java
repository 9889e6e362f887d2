package io.runink.api.dag;

import io.runink.api.files.FileSelection;
import io.runink.api.files.FileSelection.Doubt;
import io.runink.api.files.Glob;
import io.runink.api.files.UnreadFiles;
import io.runink.api.files.UnreadFiles.Entry;
import io.runink.api.files.UnreadFiles.Reason;
import io.runink.api.scenario.PathSyntax;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a source's path to local files, sorted by name. The path is tried as a file, then as a
 * directory, then as a pattern. {@link FileSelection} has the rules for the last two.
 */
public final class DatasetFiles {

    /**
     * The source option with the directory below which {@code name=value} directories supply
     * columns. The default is the workspace, so that its own location does not change any rows.
     */
    public static final String COLUMNS_BELOW = "columns-below";

    /** The value of {@link #COLUMNS_BELOW} that reads files as they are stored. */
    public static final String NO_COLUMNS = "none";

    /**
     * The option that the agent sets if a scenario has specified {@link #COLUMNS_BELOW}. The
     * directories then override the values of files without a warning. A preview always specifies
     * both options.
     */
    public static final String COLUMNS_CHOSEN = "columns-chosen";

    /** The options for reading an output, whose files have all columns. */
    public static final Map<String, List<String>> AS_STORED =
            Map.of(COLUMNS_BELOW, List.of(NO_COLUMNS));

    /**
     * The result of a search.
     *
     * @param files the selected files, as absolute paths
     * @param doubt null if the path is probably what its author meant
     */
    public record Found(List<Path> files, UnreadFiles unread, @Nullable Doubt doubt) {}

    private DatasetFiles() {}

    /** Returns whether a path contains wildcards and no file has that literal name. */
    public static boolean pattern(Path path) {
        return wild(path) && Files.notExists(path);
    }

    /** Returns the matching files as absolute paths; empty if a directory cannot be read. */
    public static List<Path> of(Path path) {
        return find(path).files();
    }

    /** Returns the files of {@link #of}, and the others that were seen. */
    public static Found find(Path path) {
        List<Path> files = new ArrayList<>();
        UnreadFiles.Collector unread = new UnreadFiles.Collector();
        Path folder = start(path);
        FileSelection selection = FileSelection.of(within(folder, path));
        AtomicBoolean below = new AtomicBoolean();
        try {
            walk(
                    path,
                    true,
                    (file, _) -> files.add(file),
                    it -> {
                        unread.add(it);
                        below.set(below.get() || (files.isEmpty() && selection.belowMatch(it)));
                    });
        } catch (IOException e) {
            return new Found(List.of(), UnreadFiles.NONE, null);
        }
        return new Found(
                files.stream().sorted().toList(),
                unread.result(),
                files.isEmpty() && below.get() ? Doubt.ONLY_DIRECTORIES : null);
    }

    /** Returns whether the path's directory can be listed and contains no matching files. */
    public static boolean empty(Path path) {
        List<Path> files = new ArrayList<>();
        try {
            walk(path, true, (file, _) -> files.add(file), _ -> {});
        } catch (IOException e) {
            return false;
        }
        return files.isEmpty();
    }

    /**
     * Returns whether a file would match a path if it existed, even if it is hidden or a marker.
     *
     * @param path an absolute path or pattern; the file must also be absolute
     */
    public static boolean means(Path path, Path file) {
        if (path.equals(file) || path.equals(file.getParent())) {
            return true;
        }
        Path folder = tame(path);
        return folder != null
                && wild(path)
                && file.startsWith(folder)
                && new Glob(within(folder, path)).matches(within(folder, file));
    }

    /**
     * Visits each matching file with its attributes, in any order. Nothing is retained, so there
     * may be millions. Files that disappear during the walk are skipped.
     *
     * @throws IOException if the directory exists but cannot be read
     */
    public static void visit(Path path, BiConsumer<Path, BasicFileAttributes> each)
            throws IOException {
        try {
            walk(path, false, each, _ -> {});
        } catch (NoSuchFileException e) {
            // The directory may be created later.
        }
    }

    /** Returns the directory in which the search for a path's files starts, or else the path. */
    public static Path start(Path path) {
        Path folder = pattern(path) ? tame(path) : null;
        return folder == null ? path : folder;
    }

    private static boolean wild(Path path) {
        return Glob.firstWildcard(PathSyntax.format(path)) >= 0;
    }

    /** Returns the innermost ancestor of a pattern that contains no wildcards. */
    private static @Nullable Path tame(Path path) {
        Path folder = path.getParent();
        while (folder != null && wild(folder)) {
            folder = folder.getParent();
        }
        return folder;
    }

    private static String within(Path folder, Path path) {
        return PathSyntax.format(folder.relativize(path));
    }

    private static void walk(
            Path path,
            boolean complete,
            BiConsumer<Path, BasicFileAttributes> selected,
            Consumer<Entry> skipped)
            throws IOException {
        Path folder = start(path);
        BasicFileAttributes attributes = Files.readAttributes(folder, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            Files.walkFileTree(
                    folder,
                    EnumSet.of(FileVisitOption.FOLLOW_LINKS),
                    Integer.MAX_VALUE,
                    new Walk(folder, path, complete, selected, skipped));
        } else if (attributes.isRegularFile() && folder.equals(path)) {
            selected.accept(path, attributes);
        }
    }

    /** Searches the directories that may have selected files. */
    private static final class Walk extends SimpleFileVisitor<Path> {

        private final Path folder;
        private final FileSelection selection;

        /** Whether a subdirectory that cannot be searched is an error. */
        private final boolean complete;

        private final BiConsumer<Path, BasicFileAttributes> selected;
        private final Consumer<Entry> skipped;

        Walk(
                Path folder,
                Path path,
                boolean complete,
                BiConsumer<Path, BasicFileAttributes> selected,
                Consumer<Entry> skipped) {
            this.folder = folder;
            this.selection = FileSelection.of(within(folder, path));
            this.complete = complete;
            this.selected = selected;
            this.skipped = skipped;
        }

        private boolean skips(Path path, boolean directory) {
            String name = within(folder, path) + (directory ? "/" : "");
            Optional<Reason> reason = selection.reason(name);
            reason.ifPresent(it -> skipped.accept(new Entry(name, it)));
            return reason.isPresent();
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return !directory.equals(folder) && skips(directory, true)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (skips(file, false)) {
                return FileVisitResult.CONTINUE;
            }
            if (attributes.isRegularFile()) {
                selected.accept(file, attributes);
            } else {
                skipped.accept(new Entry(within(folder, file), Reason.SPECIAL));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            boolean removed = e instanceof NoSuchFileException;
            if (file.equals(folder)
                    || (complete && !removed && !skips(file, Files.isDirectory(file)))) {
                throw e;
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e)
                throws IOException {
            if (complete && e != null) {
                throw e;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
