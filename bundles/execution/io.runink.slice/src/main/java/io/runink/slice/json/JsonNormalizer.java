package io.runink.slice.json;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.json.rows.JsonStringDecoder;
import io.runink.slice.batch.GrowingBytes;
import io.runink.slice.batch.MissingValues;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.contract.Lexemes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes the JSON of a nested column to its contract. Members are renamed to the contract's
 * names if they differ only in case, spaces, hyphens or underscores; undeclared members are
 * removed; values are converted to the JSON form of their types; and the result is on one line.
 * Normalized input is preserved byte for byte, as is invalid JSON, which the column's type rule
 * rejects. Not thread-safe.
 */
final class JsonNormalizer {

    private static final byte[] COMMA = {','};
    private static final byte[] NOTHING = {};
    private static final ColumnNames NO_MEMBERS = new ColumnNames(List.of());

    private final Part root;
    private final Lexemes lexemes;
    private final GrowingBytes normalized = new GrowingBytes(256);
    private final GrowingBytes name = new GrowingBytes(32);
    private byte[] text = new byte[0];
    private int at;
    private int to;

    /** The position up to which the input has been copied or dropped. */
    private int done;

    private boolean lineEnds;

    /**
     * A data type, prepared for scanning its values.
     *
     * @param opening the first character of a value, or 0 for values that are skipped
     * @param names the member names in UTF-8
     * @param expected the names that the input most likely has
     * @param alike the matcher for all other spellings
     * @param folded the members' names in sources, normalized
     * @param parts the member types, or the element type of a list or map
     * @param scalar the converter for values that are not scanned further
     */
    private record Part(
            char opening,
            List<byte[]> names,
            List<byte[]> expected,
            ColumnNames alike,
            List<String> folded,
            List<Part> parts,
            ScalarNormalizer scalar) {

        /** The elements of a list or map inherit the missing values of the containing field. */
        static Part of(DataType type, List<byte[]> missing, @Nullable NestedFormats formats) {
            ScalarNormalizer scalar = new ScalarNormalizer(type, missing, formats);
            DataType element = type.element();
            return switch (type.kind()) {
                case STRUCT -> {
                    List<byte[]> names = type.fields().stream().map(it -> utf8(it.name())).toList();
                    ColumnNames alike = new ColumnNames(type.fields());
                    // Only a source has formats. After it, all members have the contract's names.
                    boolean source = formats != null && exchangesNames(type);
                    yield new Part(
                            '{',
                            names,
                            source ? alike.all().stream().map(Part::utf8).toList() : names,
                            alike,
                            alike.all().stream().map(ColumnNames::fold).toList(),
                            type.fields().stream()
                                    .map(it -> of(it.type(), MissingValues.bytes(it), formats))
                                    .toList(),
                            scalar);
                }
                case LIST, MAP ->
                        new Part(
                                type.kind() == DataType.Kind.LIST ? '[' : '{',
                                List.of(),
                                List.of(),
                                NO_MEMBERS,
                                List.of(),
                                element == null
                                        ? List.of()
                                        : List.of(of(element, missing, formats)),
                                scalar);
                default ->
                        new Part(
                                '\0',
                                List.of(),
                                List.of(),
                                NO_MEMBERS,
                                List.of(),
                                List.of(),
                                scalar);
            };
        }

        private static byte[] utf8(String name) {
            return name.getBytes(StandardCharsets.UTF_8);
        }

        boolean isNamed(int member, String name) {
            return ColumnNames.fold(name).equals(folded.get(member))
                    || Arrays.equals(names.get(member), utf8(name));
        }

        boolean renames(int member) {
            return !names.isEmpty() && !Arrays.equals(names.get(member), expected.get(member));
        }

        /** Returns a member's index, or -1; tries the likeliest first. Always 0 for a map. */
        int member(byte[] text, int from, int to, int likeliest) {
            if (names.isEmpty()) {
                return 0;
            }
            for (int i = 0; i < names.size(); i++) {
                int member = (likeliest + i) % names.size();
                byte[] one = expected.get(member);
                if (one.length == to - from && Arrays.equals(one, 0, one.length, text, from, to)) {
                    return member;
                }
            }
            return -1;
        }
    }

    /** Returns whether a member, at any depth, has another member's name in sources. */
    static boolean exchangesNames(DataType type) {
        DataType element = type.element();
        List<String> names = type.fields().stream().map(Field::name).toList();
        return (element != null && exchangesNames(element))
                || type.fields().stream()
                        .anyMatch(it ->
                                exchangesNames(it.type())
                                        || (!it.name().equals(ColumnNames.sourceName(it))
                                                && names.contains(ColumnNames.sourceName(it))));
    }

    JsonNormalizer(Field field) {
        this(field, null);
    }

    JsonNormalizer(Field field, @Nullable NestedFormats formats) {
        this.root = Part.of(field.type(), MissingValues.bytes(field), formats);
        this.lexemes = Lexemes.of(field.type());
    }

    /**
     * Normalizes a value.
     *
     * @return whether it changed, in which case {@link #normalized} returns the result
     */
    boolean normalize(byte[] json, int from, int length) {
        text = json;
        at = from;
        to = from + length;
        done = from;
        lineEnds = false;
        normalized.reset();
        value(root);
        space();
        if ((done == from && !lineEnds) || !lexemes.read(json, from, length)) {
            return false;
        }
        normalized.put(text, done, to - done);
        if (lineEnds) {
            removeSpace();
        }
        return true;
    }

    GrowingBytes normalized() {
        return normalized;
    }

    private void value(Part part) {
        if (space() != part.opening() || part.parts().isEmpty()) {
            int start = at;
            skip();
            if (part.scalar().normalize(text, start, at)) {
                GrowingBytes value = part.scalar().normalized();
                replace(start, at, NOTHING);
                normalized.put(value.bytes(), 0, value.length());
            }
        } else if (part.opening() == '[') {
            next();
            elements(part.parts().getFirst());
        } else {
            next();
            members(part);
        }
    }

    private void elements(Part element) {
        boolean more = space() != ']';
        while (more) {
            value(element);
            more = space() == ',';
            if (more) {
                next();
            }
        }
        next();
    }

    private void members(Part part) {
        int object = at;
        // The end of the last retained member, and whether members were dropped since.
        int end = at;
        boolean any = false;
        boolean left = false;
        int member = -1;
        BitSet exact = null;
        while (space() == '"') {
            int start = at;
            string();
            int close = at;
            int found = part.member(text, start + 1, close - 1, member + 1);
            boolean spelled = found < 0;
            if (spelled) {
                exact = exact == null ? exact(part, object) : exact;
                found = alike(part, start, exact);
            }
            space();
            next();
            if (found < 0) {
                skip();
                left = true;
            } else {
                if (left) {
                    replace(end, start, any ? COMMA : NOTHING);
                    left = false;
                }
                if (spelled || part.renames(found)) {
                    replace(start + 1, close - 1, part.names().get(found));
                }
                value(part.parts().get(found));
                end = at;
                any = true;
                member = found;
            }
            if (space() == ',') {
                next();
            }
        }
        if (left) {
            replace(end, at, NOTHING);
        }
        next();
    }

    /** Returns the members that occur in an object under their exact names. */
    private BitSet exact(Part part, int object) {
        BitSet found = new BitSet();
        int back = at;
        at = object;
        while (space() == '"') {
            int start = at;
            string();
            int member = part.member(text, start + 1, at - 1, 0);
            if (member >= 0) {
                found.set(member);
            }
            space();
            next();
            skip();
            if (space() == ',') {
                next();
            }
        }
        at = back;
        return found;
    }

    /** Returns the index of the member that a differently spelled name refers to, or -1. */
    private int alike(Part part, int quote, BitSet exact) {
        name.reset();
        if (!new JsonStringDecoder(text, quote + 1, to).appendTo(name)) {
            return -1;
        }
        // A name that differs only in escapes is an exact match.
        int escaped = part.member(name.bytes(), 0, name.length(), 0);
        if (escaped >= 0) {
            return escaped;
        }
        String spelled = new String(name.bytes(), 0, name.length(), StandardCharsets.UTF_8);
        int member = part.alike().find(spelled);
        // Unlike a column, a member is not found by other spellings of its name in the contract.
        if (member >= 0 && !part.isNamed(member, spelled)) {
            return -1;
        }
        return member >= 0 && exact.get(member) ? -1 : member;
    }

    /** Replaces a range: copies the pending input before it, then the replacement. */
    private void replace(int from, int until, byte[] by) {
        normalized.put(text, done, from - done);
        normalized.put(by, 0, by.length);
        done = until;
    }

    /** Skips a value of any type. */
    private void skip() {
        int first = space();
        if (first == '"') {
            string();
        } else if (first == '{' || first == '[') {
            container();
        } else {
            do {
                next();
            } while (at < to && text[at] > ' ' && ",]}".indexOf(text[at]) < 0);
        }
    }

    private void container() {
        int depth = 0;
        do {
            int c = peek();
            if (c == '"') {
                string();
            } else {
                depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
                next();
            }
        } while (depth > 0 && at < to);
    }

    private void string() {
        // Most input is in strings, and local variables avoid a field write per byte.
        byte[] bytes = text;
        int end = to;
        int i = at + 1;
        while (i < end && bytes[i] != '"') {
            i += bytes[i] == '\\' ? 2 : 1;
        }
        at = Math.min(i + 1, end);
    }

    /** Skips whitespace and returns the next byte, or -1 at the end. */
    private int space() {
        int c = peek();
        while (c == ' ' || c == '\n' || c == '\r' || c == '\t') {
            lineEnds |= c == '\n' || c == '\r';
            at++;
            c = peek();
        }
        return c;
    }

    private int peek() {
        return at < to ? text[at] : -1;
    }

    /** Advances by one byte, but not past the end: invalid JSON may end anywhere. */
    private void next() {
        at = Math.min(at + 1, to);
    }

    /** Removes the whitespace between JSON tokens. */
    private void removeSpace() {
        byte[] bytes = normalized.bytes();
        int kept = 0;
        boolean quoted = false;
        for (int i = 0; i < normalized.length(); i++) {
            byte c = bytes[i];
            if (!quoted && (c == ' ' || c == '\n' || c == '\r' || c == '\t')) {
                continue;
            }
            bytes[kept++] = c;
            if (c == '"') {
                quoted = !quoted;
            } else if (c == '\\') {
                bytes[kept++] = bytes[++i];
            }
        }
        normalized.truncate(kept);
    }
}
