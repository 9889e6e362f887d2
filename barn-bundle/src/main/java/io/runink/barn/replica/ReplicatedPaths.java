package io.runink.barn.replica;

import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the replicated files of a home. Paths are relative to the home. */
public final class ReplicatedPaths {

    /** The prefix of a fact for each node that has not yet published its earlier files. */
    public static final String IMPORTING = "files/importing/";

    public static final List<String> DIRECTORIES =
            Stream.of(FileKind.values()).map(FileKind::replicated).toList();

    private ReplicatedPaths() {}

    /** Returns the replicated files that exist at or below a path, without links. */
    static List<String> existing(Path home, String path) throws IOException {
        return existing(
                home,
                path,
                it -> FileKind.isReplicated(it) && !Files.isSymbolicLink(home.resolve(it)));
    }

    /**
     * Returns the files and links at or below a path that pass a test. Only a link that is a
     * directory of the home itself is followed, because it may be on another disk.
     */
    public static List<String> existing(Path home, String path, Predicate<String> test)
            throws IOException {
        List<String> found = new ArrayList<>();
        boolean top = DIRECTORIES.contains(path) || !path.contains("/");
        Files.walkFileTree(
                home.resolve(path).resolve(top ? "." : ""),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        String name = home.relativize(file).normalize().toString();
                        if (!attributes.isOther() && test.test(name)) {
                            found.add(name);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        if (e instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }
                });
        return found;
    }
}
