package io.runink.authoring.yaml;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.Outcome;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Changes a YAML or JSON document to a given content, and retains all other characters.
 *
 * <p>The text is parsed again after each edit. Edits therefore never overlap, and an alias whose
 * anchor has changed is found to differ, and is replaced with the value that it had.
 */
public final class YamlEditor {

    /** Enough for a change of every column of the widest contract. */
    private static final int EDITS_MAX = 5_000;

    private final String text;
    private final boolean json;

    private YamlEditor(String text, boolean json) {
        this.text = text;
        this.json = json;
    }

    /**
     * Returns the edited text, or the original if the edits do not result in the content.
     *
     * @param code the parser's error code
     */
    public static String edit(String file, String text, YamlNode wanted, ErrorCode code) {
        boolean json = file.toLowerCase(Locale.ROOT).endsWith(".json");
        String edited = text;
        Object previous = null;
        for (int i = 0; i < EDITS_MAX; i++) {
            if (!(YamlParser.parse(file, edited, code) instanceof Outcome.Done<YamlNode> done)
                    || Objects.equals(previous, done.value().plain())) {
                break;
            }
            if (same(done.value(), wanted)) {
                return edited;
            }
            previous = done.value().plain();
            try {
                edited =
                        new YamlEditor(edited, json)
                                .first(YamlSpan.of(edited), done.value(), wanted);
            } catch (YAMLException _) {
                // Some valid JSON is not YAML.
                break;
            }
        }
        return text;
    }

    private static boolean same(YamlNode one, YamlNode other) {
        return Objects.equals(one.plain(), other.plain());
    }

    /** Returns the text without the first difference between two values that differ. */
    private String first(YamlSpan span, YamlNode found, YamlNode wanted) {
        if (!span.children().isEmpty()) {
            if (found instanceof Mapping from && wanted instanceof Mapping to) {
                return mapping(span, from, to);
            }
            if (found instanceof Sequence from && wanted instanceof Sequence to) {
                return sequence(span, from.items(), to.items());
            }
        }
        return splice(
                span.start(), span.end(), (span.start() == span.end() ? " " : "") + flow(wanted));
    }

    /** Adds keys before it removes any, because a block mapping cannot be empty. */
    private String mapping(YamlSpan span, Mapping found, Mapping wanted) {
        Map<String, YamlNode> values = new HashMap<>();
        for (Entry entry : wanted.entries()) {
            values.put(entry.key(), entry.value());
            if (!found.has(entry.key())) {
                int key = span.children().get(span.children().size() - 2).start();
                return span.flow()
                        ? appendFlow(span, key, flow(entry))
                        : appendBlock(
                                span,
                                key,
                                YamlPrinter.yaml(new Mapping(entry.place(), List.of(entry))));
            }
        }
        for (int i = 0; i < found.entries().size(); i++) {
            Entry entry = found.entries().get(i);
            YamlNode value = values.get(entry.key());
            if (value == null) {
                return remove(span, 2 * i, 2 * i + 1);
            }
            if (!same(entry.value(), value)) {
                return first(span.children().get(2 * i + 1), entry.value(), value);
            }
        }
        return text;
    }

    private String sequence(YamlSpan span, List<YamlNode> found, List<YamlNode> wanted) {
        for (int i = 0; i < found.size(); i++) {
            if (i == wanted.size() || !same(found.get(i), wanted.get(i))) {
                return wanted.size() < found.size()
                        ? remove(span, i, i)
                        : first(span.children().get(i), found.get(i), wanted.get(i));
            }
        }
        YamlNode item = wanted.get(found.size());
        YamlSpan last = span.children().getLast();
        if (span.flow()) {
            return appendFlow(span, last.start(), flow(item));
        }
        boolean oneLine =
                last.flow()
                        && !(item instanceof Mapping it
                                && it.entries().stream()
                                        .anyMatch(entry -> entry.value() instanceof Sequence));
        return appendBlock(
                span,
                dash(span, found.size() - 1),
                oneLine
                        ? "- " + flow(item)
                        : YamlPrinter.yaml(new Sequence(item.place(), List.of(item)))
                                .stripTrailing()
                                .stripIndent());
    }

    /** Finds the indicator of a block sequence's item. Comments can be between the two. */
    private int dash(YamlSpan sequence, int index) {
        int at = text.lastIndexOf('-', sequence.children().get(index).start() - 1);
        while (before(at).contains("#")) {
            at = text.lastIndexOf('-', at - 1);
        }
        return at;
    }

    private String appendFlow(YamlSpan span, int sibling, String added) {
        int end = span.children().getLast().end();
        if (!before(sibling).isBlank()) {
            return splice(end, end, ", " + added);
        }
        String comment = after(end).stripLeading().startsWith("#") ? after(end) : "";
        return splice(end, end + comment.length(), "," + comment + "\n" + before(sibling) + added);
    }

    private String appendBlock(YamlSpan span, int sibling, String added) {
        int end = span.end() + after(span.end()).length();
        int indent = before(sibling).length();
        return splice(end, end, "\n" + added.indent(indent).stripTrailing());
    }

    /** Removes an item, or a key and its value. A comment after it remains. */
    private String remove(YamlSpan span, int from, int to) {
        List<YamlSpan> children = span.children();
        int start = from == to && !span.flow() ? dash(span, from) : children.get(from).start();
        int end = children.get(to).end();
        if (span.flow() && after(end).stripLeading().startsWith(",")) {
            end = text.indexOf(',', end) + 1;
        } else if (span.flow() && from > 0) {
            int previous = children.get(from - 1).end();
            return splice(
                    text.substring(previous, start).contains("#") ? start : previous, end, "");
        }
        String rest = after(end);
        if (before(start).isBlank() && rest.isBlank()) {
            int line = start - before(start).length();
            int breakLength = text.startsWith("\r\n", line - 2) ? 2 : 1;
            return splice(Math.max(0, line - breakLength), end + rest.length(), "");
        }
        return splice(start, end + rest.length() - rest.stripLeading().length(), "");
    }

    /** Returns the part of a line before an offset. */
    private String before(int offset) {
        return text.substring(text.lastIndexOf('\n', offset - 1) + 1, offset);
    }

    private String after(int offset) {
        return text.substring(offset).lines().findFirst().orElse("");
    }

    private String splice(int start, int end, String replacement) {
        return text.substring(0, start)
                + (text.contains("\r\n") ? replacement.replace("\n", "\r\n") : replacement)
                + text.substring(end);
    }

    private String flow(Entry entry) {
        return flow(YamlNode.of(entry.key(), entry.place())) + ": " + flow(entry.value());
    }

    private String flow(YamlNode node) {
        return switch (node) {
            case Mapping it ->
                    it.entries().stream()
                            .map(this::flow)
                            .collect(Collectors.joining(", ", "{ ", " }"));
            case Sequence it ->
                    it.items().stream().map(this::flow).collect(Collectors.joining(", ", "[", "]"));
            case Scalar it when json || !it.text().matches("[\\w.-]+") ->
                    YamlPrinter.json(it).strip();
            case Scalar it when it.text().matches("\\d+\\.\\d+\\.\\d+") -> it.text();
            case Scalar it -> YamlPrinter.yaml(it).strip();
        };
    }
}
