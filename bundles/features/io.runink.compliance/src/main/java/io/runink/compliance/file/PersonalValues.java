package io.runink.compliance.file;

import io.runink.api.command.KernelInfo;
import io.runink.service.Workspace;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.file.AtomicFile;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Personal values to search for in text. Only code in slices reads them; this process has their
 * salted digests.
 *
 * @param columns the column of each value, by its digest
 */
public record PersonalValues(String salt, Map<String, String> columns) {

    /** Shorter values match too many unrelated words. */
    public static final int LENGTH_MIN = 5;

    /** Limits the memory for the words that have been tested. */
    private static final int KNOWN_WORDS_MAX = 50_000;

    private static final int KNOWN_LENGTH_MAX = 200;

    /** Excludes the delimiters of text, JSON and CSV. */
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`,;:=<>()\\[\\]{}|\\\\]+");

    /** The Latin-1 characters that end a word. A table is much faster than the pattern. */
    private static final boolean[] SEPARATORS = new boolean[256];

    static {
        for (int i = 0; i < SEPARATORS.length; i++) {
            SEPARATORS[i] = !WORD.matcher(Character.toString(i)).matches();
        }
    }

    /** Splits a string into the words that are compared with values. */
    public static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        int start = 0;
        char[] chars = text.toCharArray();
        for (int end = 0; end <= chars.length; end++) {
            if (end == chars.length || (chars[end] < SEPARATORS.length && SEPARATORS[chars[end]])) {
                if (end > start) {
                    words.add(text.substring(start, end));
                }
                start = end + 1;
            }
        }
        return words;
    }

    public static PersonalValues none() {
        return new PersonalValues(UUID.randomUUID().toString(), new HashMap<>());
    }

    /**
     * Returns the column that has a word among its values, or null.
     *
     * @param word decoded as Latin-1, which preserves the bytes of its file
     */
    public @Nullable String column(String word) {
        return word.length() < LENGTH_MIN || columns.isEmpty()
                ? null
                : columns.get(digest(word.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /**
     * Returns a test for the current values, for one thread. It remembers its results, because the
     * files of a home repeat most words and each test is a digest.
     */
    public Predicate<String> matcher() {
        Map<String, Boolean> known = new HashMap<>();
        Function<String, Boolean> test = it -> column(it) != null;
        return word -> {
            if (known.size() >= KNOWN_WORDS_MAX) {
                known.clear();
            }
            return (word.length() < LENGTH_MIN || word.length() > KNOWN_LENGTH_MAX)
                    ? test.apply(word)
                    : known.computeIfAbsent(word, test);
        };
    }

    /** Returns whether a text, decoded as Latin-1, contains one of the values as a word. */
    public boolean in(String text) {
        return !columns.isEmpty()
                && WORD.matcher(text).results().anyMatch(it -> column(it.group()) != null);
    }

    /** Excludes a word from the search. */
    public void remove(String word) {
        columns.remove(digest(word.getBytes(StandardCharsets.UTF_8)));
    }

    private String digest(byte[] word) {
        MessageDigest sha256 = Sha256.create();
        sha256.update(salt.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(sha256.digest(word), 0, 16);
    }

    /**
     * Lists files that users may copy or share without expecting data in them, newest first.
     *
     * @param home directories of the home
     * @param directories directories of the workspace
     */
    public static List<Path> textFiles(
            Workspace workspace, KernelInfo kernel, List<FileKind> home, List<String> directories) {
        // The times are read once: logs change while the list is sorted.
        Map<Path, FileTime> files = new HashMap<>();
        home.forEach(it -> walk(it.in(kernel.home()), true, files));
        directories.forEach(it -> walk(workspace.root().resolve(it), false, files));
        return files.entrySet().stream()
                .sorted(Map.Entry.<Path, FileTime>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Lists the files below a directory of the home. */
    public static Set<Path> files(Path directory) {
        Map<Path, FileTime> files = new HashMap<>();
        walk(directory, true, files);
        return files.keySet();
    }

    /**
     * Adds the files below a directory, except those that are deleted meanwhile.
     *
     * @param linked whether the directory itself may be a link, as for logs on another disk
     */
    private static void walk(Path folder, boolean linked, Map<Path, FileTime> files) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try {
            Files.walkFileTree(
                    linked ? folder.resolve(".") : folder,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            if (attributes.isRegularFile() || Files.isRegularFile(file)) {
                                files.put(file.normalize(), attributes.lastModifiedTime());
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e)
                                throws IOException {
                            return e instanceof NoSuchFileException
                                    ? FileVisitResult.CONTINUE
                                    : super.visitFileFailed(file, e);
                        }
                    });
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
    }

    /** Returns the folded names of columns, as Java string literals. */
    public static String literals(Stream<String> names) {
        return names.map(ColumnNames::fold)
                .distinct()
                .sorted()
                .map(RowSearch::literal)
                .collect(Collectors.joining(", "));
    }
}
