package io.runink.authoring.odcs;

import io.runink.api.contract.ContractFormats.Word;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.Shape.Choice;
import io.runink.authoring.odcs.Shape.Either;
import io.runink.authoring.odcs.Shape.Keys;
import io.runink.authoring.odcs.Shape.ListOf;
import io.runink.authoring.odcs.Shape.Single;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Provides completions and hover text for a position in an ODCS document. A document that is being
 * edited is often not valid YAML, so the context is derived from the indentation of the surrounding
 * lines.
 */
public final class OdcsCompletion {

    private static final String CUSTOM = "customProperties";

    /** Matches list item markers, a possibly incomplete key, and its value. */
    private static final Pattern LINE =
            Pattern.compile("( *)((?:- +)*)(?:-|([A-Za-z][A-Za-z0-9_.]*)?)(: *|:?)(.*)");

    private static final Location NOWHERE = Location.of("typed");

    /**
     * A line with a key.
     *
     * @param item the column of the list item marker; -1 if there is none
     * @param column the column where the key starts
     * @param value the column where the value starts; -1 if the colon has not been typed yet
     */
    private record Line(int item, int column, String key, int value, String text) {

        static Line of(String line) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) {
                return new Line(-1, line.length(), "", -1, "");
            }
            String key = parts.group(3) == null ? "" : parts.group(3);
            boolean valued = !key.isEmpty() && !parts.group(4).isEmpty();
            return new Line(
                    parts.group(2).isEmpty() ? -1 : parts.end(1),
                    parts.end(2),
                    key,
                    valued ? parts.end(4) : -1,
                    valued ? parts.group(5).strip().replaceAll("^[\"']|[\"']$", "") : "");
        }

        boolean counts() {
            return value >= 0;
        }
    }

    /**
     * One nesting level and its keys.
     *
     * @param key the parent key; empty for the document root
     */
    private record Level(String key, Map<String, String> members) {

        Mapping mapping() {
            return (Mapping) YamlNode.of(members, NOWHERE);
        }
    }

    private final Line here;
    private final int character;
    private final List<Level> levels = new ArrayList<>();

    /** Creates the context for a zero-based position. */
    public OdcsCompletion(String text, int line, int character) {
        List<String> lines = text.lines().toList();
        String typed = line < lines.size() ? lines.get(line) : "";
        this.here = typed.isBlank() ? new Line(-1, character, "", -1, "") : Line.of(typed);
        this.character = character;
        find(lines, line);
    }

    private void find(List<String> lines, int line) {
        Map<String, String> members = new TreeMap<>();
        below(lines, line, members);
        int column = here.column();
        int item = here.item();
        for (int i = Math.min(line, lines.size()) - 1; i >= 0; i--) {
            Line above = Line.of(lines.get(i));
            if (!above.counts()) {
                continue;
            }
            boolean holds = item >= 0 ? above.column() <= item : above.column() < column;
            if (holds) {
                levels.addFirst(new Level(above.key(), members));
                members = new TreeMap<>();
                column = above.column();
                item = above.item();
                members.put(above.key(), above.text());
            } else if (item < 0 && above.column() == column) {
                members.put(above.key(), above.text());
                item = above.item();
            }
        }
        levels.addFirst(new Level("", members));
    }

    /** Collects the sibling keys on the following lines. */
    private void below(List<String> lines, int line, Map<String, String> members) {
        for (int i = line + 1; i < lines.size(); i++) {
            Line next = Line.of(lines.get(i));
            boolean other = next.column() == here.column() && next.item() >= 0;
            if (next.counts() && (next.column() < here.column() || other)) {
                return;
            }
            if (next.counts() && next.column() == here.column()) {
                members.put(next.key(), next.text());
            }
        }
    }

    /** Returns the names of the ancestor keys. */
    private List<String> path() {
        return levels.stream().skip(1).map(Level::key).toList();
    }

    private static Stream<Keys> keys(Shape shape) {
        return switch (shape) {
            case Keys keys -> Stream.of(keys);
            case ListOf list -> keys(list.item());
            case Either either -> Stream.concat(keys(either.list()), keys(either.other()));
            case Choice _, Single _ -> Stream.empty();
        };
    }

    /**
     * Returns the elements that can enclose the position; several if the standard allows
     * alternatives.
     */
    private List<Keys> things() {
        List<Keys> things = List.of(OdcsShapes.CONTRACT);
        for (int i = 1; i < levels.size(); i++) {
            Mapping around = levels.get(i - 1).mapping();
            String key = levels.get(i).key();
            things =
                    things.stream()
                            .flatMap(it -> Stream.ofNullable(it.members(around).get(key)))
                            .flatMap(OdcsCompletion::keys)
                            .toList();
        }
        return things;
    }

    /** Returns the completions for the position. */
    public List<Word> possible() {
        Mapping around = levels.getLast().mapping();
        if (here.value() >= 0 && character >= here.value()) {
            return values(around);
        }
        List<Word> words = new ArrayList<>();
        for (Keys thing : things()) {
            thing.members(around)
                    .forEach((key, shape) -> {
                        if (!around.has(key)) {
                            words.add(word(thing, around, key, shape));
                        }
                    });
        }
        return words;
    }

    private List<Word> values(Mapping around) {
        List<String> path = path();
        if (here.key().equals("property") && !path.isEmpty() && path.getLast().equals(CUSTOM)) {
            return ExtensionProperties.names(path.subList(0, path.size() - 1)).stream()
                    .map(it -> new Word(ExtensionProperties.PREFIX + it, false, "Read by Runink."))
                    .toList();
        }
        return things().stream()
                .flatMap(it -> Stream.ofNullable(it.members(around).get(here.key())))
                .flatMap(it ->
                        switch (it) {
                            case Choice choice -> choice.values().stream();
                            case Single single when single == Single.FLAG ->
                                    Stream.of("true", "false");
                            case Single _, Keys _, ListOf _, Either _ -> Stream.empty();
                        })
                .map(it -> new Word(it, false, "A value of `" + here.key() + "`."))
                .toList();
    }

    /** Returns the description of the key on this line. */
    public List<Word> here() {
        Mapping around = levels.getLast().mapping();
        return things().stream()
                .flatMap(thing ->
                        Stream.ofNullable(thing.members(around).get(here.key()))
                                .map(it -> word(thing, around, here.key(), it)))
                .limit(1)
                .toList();
    }

    private static Word word(Keys thing, Mapping around, String key, Shape shape) {
        boolean needed = thing.required(around).contains(key);
        return new Word(
                key,
                true,
                "`%s` of %s: %s.%s"
                        .formatted(key, thing.what(), said(shape), needed ? " Required." : ""));
    }

    private static String said(Shape shape) {
        return switch (shape) {
            case Single single -> single.words();
            case Choice choice -> "one of " + String.join(", ", choice.values());
            case Keys keys -> keys.what();
            case ListOf list -> "a list in which each item is " + said(list.item());
            case Either either -> said(either.list()) + "; or " + said(either.other());
        };
    }
}
