package io.runink.compliance.file;

import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Removes the values from rejected rows. The rows remain, because rows are identified by their
 * number in the queue; a position and the violated rules are not personal data.
 */
public final class RowRedactor {

    private static final String VALUES = "record";
    private static final String RULES = "violations";
    private static final String FOUND = "actual";
    private static final String NOTHING = "{}";

    /**
     * The rows without values.
     *
     * @param rows their numbers in the queue, from 1
     * @param fresh how many of them this call has blanked
     */
    public record Blank(SortedSet<Long> rows, int fresh) {}

    private RowRedactor() {}

    /** Blanks the matching rows of a dead-letter queue. A file in another format is not changed. */
    public static Blank blank(Path file, Predicate<JsonRow> wanted) throws IOException {
        return blank(file, (_, row) -> wanted.test(row));
    }

    /** Synchronized because another node may request it while a local erasure is in progress. */
    public static synchronized Blank blank(Path file, BiPredicate<Long, JsonRow> wanted)
            throws IOException {
        SortedSet<Long> numbers = new TreeSet<>();
        int fresh = 0;
        Path staged = file.resolveSibling("." + file.getFileName() + ".erasing");
        StagedCopy.create(staged);
        try (BufferedReader lines = Files.newBufferedReader(file);
                BufferedWriter copy = Files.newBufferedWriter(staged)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                JsonRow row = row(line);
                boolean blank = isBlank(row);
                boolean blanks = !blank && wanted.test(number, row);
                if (blank || blanks) {
                    numbers.add(number);
                }
                fresh += blanks ? 1 : 0;
                copy.write(blanks ? blank(line) : line);
                copy.write('\n');
            }
        } catch (CharacterCodingException | IllegalArgumentException e) {
            // The file is not a queue in JSON.
            Files.deleteIfExists(staged);
            return new Blank(new TreeSet<>(), 0);
        }
        if (fresh == 0) {
            Files.delete(staged);
            return new Blank(numbers, 0);
        }
        StagedCopy.finish(staged, file);
        AtomicFiles.rename(staged, file);
        return new Blank(numbers, fresh);
    }

    /**
     * Visits the rows that still have values.
     *
     * @return the numbers of the other rows; empty if the file is not a queue in JSON
     */
    public static Optional<List<Long>> scan(Path file, Consumer<JsonRow> visitor)
            throws IOException {
        return scan(file, _ -> true, visitor);
    }

    /** Returns the rows without values of a queue in JSON. */
    public static List<JsonRow> blanked(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(it -> it.contains(NOTHING))
                    .map(RowRedactor::row)
                    .filter(RowRedactor::isBlank)
                    .toList();
        }
    }

    /** Returns the numbers of the rows without values, without parsing most of the others. */
    public static List<Long> blankRows(Path file) throws IOException {
        return scan(file, line -> line.contains(NOTHING), _ -> {}).orElse(List.of());
    }

    private static Optional<List<Long>> scan(
            Path file, Predicate<String> selected, Consumer<JsonRow> visitor) throws IOException {
        List<Long> blank = new ArrayList<>();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (!selected.test(line)) {
                    continue;
                }
                JsonRow row = row(line);
                if (isBlank(row)) {
                    blank.add(number);
                } else {
                    visitor.accept(row);
                }
            }
        } catch (CharacterCodingException | IllegalArgumentException e) {
            return Optional.empty();
        }
        return Optional.of(blank);
    }

    /**
     * Returns whether a row was blanked. A row that never had values still has 'actual' members.
     */
    private static boolean isBlank(JsonRow row) {
        return row.member(VALUES).json().value() instanceof Map<?, ?> values
                && values.isEmpty()
                && row.member(RULES).json().value() instanceof List<?> rules
                && rules.stream()
                        .noneMatch(it -> it instanceof Map<?, ?> rule && rule.containsKey(FOUND));
    }

    /** Returns the blanked form of each matching row, by the SHA-256 digest of its line. */
    public static Map<String, String> edits(Path file, Predicate<JsonRow> wanted)
            throws IOException {
        Map<String, String> edits = new LinkedHashMap<>();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonRow row = row(line);
                if (!isBlank(row) && wanted.test(row)) {
                    edits.put(Sha256.hex(line.getBytes(StandardCharsets.UTF_8)), blank(line));
                }
            }
        } catch (CharacterCodingException | IllegalArgumentException e) {
            // A search reports such a file, so the erasure lists it as remaining.
            return Map.of();
        }
        return Collections.unmodifiableMap(edits);
    }

    private static JsonRow row(String line) {
        return JsonRow.parse(line.getBytes(StandardCharsets.UTF_8));
    }

    private static String blank(String line) {
        SortedMap<String, String> members = Json.members(line);
        members.replace(VALUES, NOTHING);
        if (row(line).member(RULES).json().value() instanceof List<?> all) {
            List<Object> rules = new ArrayList<>();
            for (Object rule : all) {
                if (rule instanceof Map<?, ?> found) {
                    Map<Object, Object> kept = new LinkedHashMap<>(found);
                    kept.remove(FOUND);
                    rules.add(kept);
                }
            }
            members.replace(RULES, Json.text(rules));
        }
        StringBuilder text = new StringBuilder("{");
        members.forEach((name, value) ->
                text.append(text.length() == 1 ? "" : ",")
                        .append(Json.text(name))
                        .append(':')
                        .append(value));
        return text.append('}').toString();
    }
}
