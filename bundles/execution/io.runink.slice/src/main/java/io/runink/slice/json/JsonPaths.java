package io.runink.slice.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.runink.api.contract.FieldPath;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the values at a set of paths from JSON, in document order, using a trie of the paths and
 * one streaming pass. Reusable, but not thread-safe.
 */
public final class JsonPaths {

    /** A JSON factory whose limits are far above the nesting of any contract. */
    public static final JsonFactory JSON =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxStringLength(1 << 25)
                                    .maxNumberLength(1000)
                                    .maxNestingDepth(500)
                                    .build())
                    .build();

    private final TrieNode root = new TrieNode();
    private final JsonText value = new JsonText();
    private byte[] bytes = new byte[0];
    private int from;
    private int to;
    private long objects;
    private boolean twice;

    /** Receives the extracted values. */
    public interface Visitor {

        /**
         * Receives a non-null value.
         *
         * @param path the index of the matching path
         * @param text the unquoted text of a scalar, or JSON if the path leads to a nested type
         */
        void value(int path, byte[] text, int offset, int length) throws IOException;

        /** Reports a value that is null or missing although its parent exists. */
        void absent(int path) throws IOException;
    }

    /** A node in the trie of paths. */
    private static final class TrieNode {
        private final Map<String, TrieNode> members = new HashMap<>();
        private @Nullable TrieNode elements;
        private @Nullable TrieNode values;

        /** The index of the path that ends here, or -1. */
        private int path = -1;

        private boolean nested;
        private boolean kindOnly;

        /** The number of the object in which this member was last seen. */
        private long seen = -1;

        private boolean hasChildren() {
            return !members.isEmpty() || elements != null || values != null;
        }
    }

    /**
     * A path to extract.
     *
     * @param path the path into the column
     * @param nested whether the path leads to a nested type
     * @param kindOnly whether only the kind of a nested value is needed, in which case its text is
     *     {@code {}} or {@code []}
     */
    public record Wanted(FieldPath path, boolean nested, boolean kindOnly) {}

    public JsonPaths(List<Wanted> wanted) {
        for (int i = 0; i < wanted.size(); i++) {
            TrieNode node = root;
            for (FieldPath.Step step : wanted.get(i).path().steps()) {
                node = next(node, step);
            }
            node.path = i;
            node.nested = wanted.get(i).nested();
            node.kindOnly = wanted.get(i).kindOnly();
        }
    }

    private static TrieNode next(TrieNode from, FieldPath.Step step) {
        return switch (step.into()) {
            case MEMBER -> from.members.computeIfAbsent(step.member(), it -> new TrieNode());
            case ELEMENTS -> {
                TrieNode there = from.elements == null ? new TrieNode() : from.elements;
                from.elements = there;
                yield there;
            }
            case VALUES -> {
                TrieNode there = from.values == null ? new TrieNode() : from.values;
                from.values = there;
                yield there;
            }
        };
    }

    /**
     * Reads one JSON document.
     *
     * @param where a buffer that is set to each value's concrete path, in report notation, before
     *     the value is visited; null to skip that work
     * @return whether the text is valid JSON without duplicate members on any of the paths
     */
    public boolean read(
            byte[] text, int offset, int length, Visitor visitor, @Nullable StringBuilder where)
            throws IOException {
        bytes = text;
        from = offset;
        to = offset + length;
        twice = false;
        try (JsonParser parser = JSON.createParser(text, offset, length)) {
            walk(parser, parser.nextToken(), root, visitor, where);
            return parser.nextToken() == null && !twice;
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private void walk(
            JsonParser parser,
            @Nullable JsonToken token,
            TrieNode node,
            Visitor visitor,
            @Nullable StringBuilder where)
            throws IOException {
        if (token == null || token == JsonToken.VALUE_NULL) {
            if (node.path >= 0) {
                visitor.absent(node.path);
            }
            return;
        }
        if (token.isScalarValue()) {
            if (node.path >= 0) {
                value.scalar(parser, token, bytes, from, to, node.nested);
                visitor.value(node.path, value.bytes(), 0, value.length());
            }
            return;
        }
        int start = from + (int) parser.currentTokenLocation().getByteOffset();
        if (!node.hasChildren()) {
            parser.skipChildren();
        } else if (token == JsonToken.START_OBJECT) {
            object(parser, node, visitor, where);
        } else {
            array(parser, node, visitor, where);
        }
        if (node.path >= 0) {
            int end = from + (int) parser.currentLocation().getByteOffset();
            if (node.kindOnly) {
                byte[] kind = token == JsonToken.START_OBJECT ? JsonText.OBJECT : JsonText.ARRAY;
                visitor.value(node.path, kind, 0, kind.length);
            } else {
                visitor.value(node.path, bytes, start, end - start);
            }
        }
    }

    private void object(
            JsonParser parser, TrieNode node, Visitor visitor, @Nullable StringBuilder where)
            throws IOException {
        long object = objects++;
        Set<String> keys = node.values == null ? Set.of() : new HashSet<>();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken token = parser.nextToken();
            TrieNode member = node.members.get(name);
            TrieNode next = member == null ? node.values : member;
            if (next == null) {
                parser.skipChildren();
                continue;
            }
            if (member != null) {
                twice |= member.seen == object;
                member.seen = object;
            } else {
                twice |= !keys.add(name);
            }
            int length = where == null ? 0 : where.length();
            if (where != null) {
                step(where, name, member != null);
            }
            walk(parser, token, next, visitor, where);
            if (where != null) {
                where.setLength(length);
            }
        }
        for (Map.Entry<String, TrieNode> member : node.members.entrySet()) {
            if (member.getValue().seen != object && member.getValue().path >= 0) {
                int length = where == null ? 0 : where.length();
                if (where != null) {
                    step(where, member.getKey(), true);
                }
                visitor.absent(member.getValue().path);
                if (where != null) {
                    where.setLength(length);
                }
            }
        }
    }

    private static void step(StringBuilder where, String name, boolean member) {
        if (member) {
            where.append('.').append(name);
        } else {
            where.append('{').append(name).append('}');
        }
    }

    private void array(
            JsonParser parser, TrieNode node, Visitor visitor, @Nullable StringBuilder where)
            throws IOException {
        int index = 0;
        for (JsonToken token = parser.nextToken();
                token != JsonToken.END_ARRAY && token != null;
                token = parser.nextToken()) {
            if (node.elements == null) {
                parser.skipChildren();
                continue;
            }
            int length = where == null ? 0 : where.length();
            if (where != null) {
                where.append('[').append(index).append(']');
            }
            walk(parser, token, node.elements, visitor, where);
            if (where != null) {
                where.setLength(length);
            }
            index++;
        }
    }
}
