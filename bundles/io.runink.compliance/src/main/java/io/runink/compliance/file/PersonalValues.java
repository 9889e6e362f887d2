package io.runink.compliance.file;

import io.runink.service.preview.RowSearch;
import io.runink.servicekit.context.ServiceContext;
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
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    /** Excludes the delimiters of text, JSON and CSV. */
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`,;:=<>()\\[\\]{}|\\\\]+");

    /** The Latin-1 characters that end a word. A table is much faster than the pattern. */
    private static final BitSet SEPARATORS =
            IntStream.range(0, 256)
                    .filter(it -> !WORD.matcher(Character.toString(it)).matches())
                    .collect(BitSet::new, BitSet::set, BitSet::or);

    /** Splits a string into the words that are compared with values. */
    public static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end == text.length() || SEPARATORS.get(text.charAt(end))) {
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
     * @param workspace directories of the workspace
     */
    public static List<Path> textFiles(
            ServiceContext context, List<FileKind> home, List<String> workspace) {
        // The times are read once: logs change while the list is sorted.
        Map<Path, FileTime> files = new HashMap<>();
        home.forEach(it -> walk(it.in(context.kernel().home()), true, files));
        workspace.forEach(it -> walk(context.workspace().root().resolve(it), false, files));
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
                            if (Files.isRegularFile(file)) {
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
