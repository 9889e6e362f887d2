package io.runink.compliance.file;

import io.runink.api.task.TaskPart;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Overwrites words in text files in place. The length of a file does not change, so a process that
 * appends to it is not disturbed.
 */
public final class TextRedactor {

    /** A segment of a path is also a word. */
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`,;:=<>()\\[\\]{}|\\\\/]+");

    /**
     * A number after one of these characters is a JSON number; masking it would corrupt the file.
     */
    private static final String VALUE = ":,[";

    private static final Pattern NUMBER = Pattern.compile("[0-9.+-]+");

    /** An escaped line break or tab, a delimiter of a URL, an ellipsis or an exclamation mark. */
    private static final Pattern SEPARATOR = Pattern.compile("\\\\[nrt]|[&?#!]|\\.{2,}");

    private static final Pattern PERCENT = Pattern.compile("%(\\p{XDigit}{2})");

    /** Each match of the two patterns above starts with one of these. Most lines have none. */
    private static final List<String> ESCAPES = List.of("\\", "&", "?", "#", "!", "..", "%");

    /** The words without which the parts of a task cannot be parsed. */
    private static final Set<String> PART_SYNTAX =
            Stream.of(
                            Stream.of("true", "false", "null"),
                            Stream.of(TaskPart.Status.values()).map(Enum::name),
                            Stream.of(TaskPart.class, TaskPart.Output.class, TaskPart.Origin.class)
                                    .flatMap(it -> Stream.of(it.getRecordComponents()))
                                    .map(RecordComponent::getName))
                    .flatMap(it -> it)
                    .collect(Collectors.toUnmodifiableSet());

    /** Limits the memory for a long line. */
    private static final int PART_BYTES = 1 << 20;

    /** Whether each Latin-1 character can be part of a word. A table is faster than the pattern. */
    private static final boolean[] IN_WORD = new boolean[256];

    /** Limits the memory for the words of a file that have been tested. */
    private static final int KNOWN_WORDS_MAX = 50_000;

    private static final int KNOWN_LENGTH_MAX = 200;

    static {
        for (int i = 0; i < IN_WORD.length; i++) {
            IN_WORD[i] = WORD.matcher(Character.toString(i)).matches();
        }
    }

    private TextRedactor() {}

    /**
     * Masks words, and returns their number.
     *
     * @param personal tests a word, decoded as Latin-1
     */
    public static int mask(Path file, Predicate<String> personal) throws IOException {
        boolean parts = file.toString().endsWith(PartFile.ENDING);
        boolean json = parts || file.toString().contains(".json");
        int masked = 0;
        UnaryOperator<String> find =
                finder(parts ? it -> !PART_SYNTAX.contains(it) && personal.test(it) : personal);
        // One channel reads and writes, because a log may be rotated in between.
        try (FileChannel channel = FileChannel.open(file, access(file));
                InputStream input = Channels.newInputStream(channel)) {
            StringBuilder unread = new StringBuilder();
            long begin = 0;
            String block;
            do {
                block = new String(input.readNBytes(PART_BYTES), StandardCharsets.ISO_8859_1);
                // A quote ends a word, and never separates a number from the delimiter before it.
                int last = Math.max(block.lastIndexOf('\n'), block.lastIndexOf('"'));
                int end = last < 0 && !block.isEmpty() ? 0 : unread.length() + last + 1;
                unread.append(block);
                masked += mask(channel, begin, unread.substring(0, end), json, find);
                unread.delete(0, end);
                begin += end;
            } while (!block.isEmpty());
        } catch (NonWritableChannelException e) {
            AccessDeniedException refused = new AccessDeniedException(file.toString());
            refused.initCause(e);
            throw refused;
        }
        return masked;
    }

    /**
     * Masks the whole text of each line of a run's output that has a personal word, and returns the
     * number of lines. The text follows a time, a step and two tabs. The files are small.
     */
    public static int maskOutput(Path file, Predicate<String> personal) throws IOException {
        int masked = 0;
        long begin = 0;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (String line :
                    Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", -1)) {
                int start = line.indexOf('\t', line.indexOf('\t') + 1) + 1;
                String text = line.substring(start);
                if (hasWord(text, personal)
                        || (ESCAPES.stream().anyMatch(text::contains)
                                && hasWord(unescaped(text), personal))) {
                    masked++;
                    channel.write(
                            StandardCharsets.US_ASCII.encode("*".repeat(text.length())),
                            begin + start);
                }
                begin += line.length() + 1;
            }
        }
        return masked;
    }

    private static boolean hasWord(String text, Predicate<String> personal) {
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end == text.length() || !IN_WORD[text.charAt(end)]) {
                if (end > start && !found(text.substring(start, end), personal).isEmpty()) {
                    return true;
                }
                start = end + 1;
            }
        }
        return false;
    }

    /** Separates and decodes the values in URLs, string literals and sentences. */
    private static String unescaped(String text) {
        return PERCENT.matcher(SEPARATOR.matcher(text).replaceAll(" "))
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(it.group(1), 16))));
    }

    /** Returns the word, or its part before a file extension, if that is personal; otherwise "". */
    private static String found(String word, Predicate<String> personal) {
        int dot = word.lastIndexOf('.');
        String stem = dot > 0 ? word.substring(0, dot) : word;
        return personal.test(word) ? word : dot > 0 && personal.test(stem) ? stem : "";
    }

    private static Set<StandardOpenOption> access(Path file) {
        return Files.isWritable(file)
                ? EnumSet.of(StandardOpenOption.READ, StandardOpenOption.WRITE)
                : EnumSet.of(StandardOpenOption.READ);
    }

    /** Returns {@link #found} with a cache, because logs repeat words and each test is a digest. */
    private static UnaryOperator<String> finder(Predicate<String> personal) {
        Map<String, String> known = new HashMap<>();
        Function<String, String> find = it -> found(it, personal);
        return word -> {
            if (known.size() >= KNOWN_WORDS_MAX) {
                known.clear();
            }
            return word.length() > KNOWN_LENGTH_MAX
                    ? find.apply(word)
                    : known.computeIfAbsent(word, find);
        };
    }

    private static int mask(
            FileChannel file, long begin, String text, boolean json, UnaryOperator<String> find)
            throws IOException {
        int masked = 0;
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end == text.length() || !IN_WORD[text.charAt(end)]) {
                String word = text.substring(start, end);
                String found = word.isEmpty() ? "" : find.apply(word);
                if (!found.isEmpty() && !(json && counts(text, word, start))) {
                    masked++;
                    file.write(
                            StandardCharsets.US_ASCII.encode("*".repeat(found.length())),
                            begin + start);
                }
                start = end + 1;
            }
        }
        return masked;
    }

    /** Returns whether a word is a number in JSON. */
    private static boolean counts(String text, String word, int at) {
        int before = at - 1;
        while (before >= 0
                && text.charAt(before) != '\n'
                && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        return before >= 0
                && VALUE.indexOf(text.charAt(before)) >= 0
                && NUMBER.matcher(word).matches();
    }
}
