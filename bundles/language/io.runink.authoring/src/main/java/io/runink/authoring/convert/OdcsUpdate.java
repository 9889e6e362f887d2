package io.runink.authoring.convert;

import io.runink.api.contract.Contract;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.QualityMetric;
import io.runink.authoring.odcs.record.JavaNames;
import io.runink.authoring.yaml.YamlEditor;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlParser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies a new version of a contract to an ODCS document, by a three-way merge: only what differs
 * between the exports of the two versions is changed in the user's document.
 */
final class OdcsUpdate {

    private static final String CUSTOM = "customProperties";
    private static final String PHYSICAL = "physicalType";
    private static final String LOGICAL = "logicalType";
    private static final String OPTIONS = "logicalTypeOptions";
    private static final Location NOWHERE = Location.of("");
    private static final Mapping EMPTY = new Mapping(NOWHERE, List.of());

    private OdcsUpdate() {}

    static String apply(String file, String text, Contract old, Contract proposed) {
        if (!(YamlParser.parse(file, text, FormatError.SYNTAX).orThrow()
                instanceof Mapping document)) {
            return text;
        }
        List<YamlNode> objects = new ArrayList<>();
        Mapping wanted = document;
        for (Mapping object : document.mappings("schema")) {
            String own = ExtensionProperties.text(object, "name");
            if (!JavaNames.type(own.isEmpty() ? object.text("name") : own).equals(old.name())) {
                objects.add(object);
                continue;
            }
            Mapping merged = merge(object, exported(old), exported(proposed));
            // The version of a document applies to all of its contracts.
            if (document.items("schema").size() > 1 || versioned(object) || versioned(document)) {
                merged = withExtension(merged, "version", proposed.version());
            } else {
                wanted = with(wanted, "version", node(proposed.version()));
            }
            objects.add(merged);
        }
        return YamlEditor.edit(
                file, text, with(wanted, "schema", list(objects)), FormatError.SYNTAX);
    }

    private static boolean versioned(Mapping holder) {
        return ExtensionProperties.get(holder, "version").isPresent();
    }

    private static Mapping exported(Contract contract) {
        return ((Mapping) node(OdcsWriter.document(List.of(contract))))
                .mappings("schema")
                .getFirst();
    }

    private static Mapping merge(Mapping user, Mapping old, Mapping proposed) {
        Set<String> keys = new LinkedHashSet<>();
        proposed.entries().forEach(it -> keys.add(it.key()));
        old.entries().forEach(it -> keys.add(it.key()));
        keys.removeIf(it -> old.get(it).equals(proposed.get(it)));
        Mapping merged = user;
        for (String key : keys) {
            YamlNode value =
                    switch (key) {
                        case "properties" ->
                                properties(
                                        user.mappings(key),
                                        old.mappings(key),
                                        proposed.mappings(key));
                        case CUSTOM, "quality" ->
                                items(
                                        user.mappings(key),
                                        old.mappings(key),
                                        proposed.mappings(key));
                        case OPTIONS, "items", "arguments" ->
                                merge(child(user, key), child(old, key), child(proposed, key));
                        default -> proposed.get(key).orElse(EMPTY);
                    };
            merged = with(merged, key, value);
        }
        return retyped(merged, user, old, proposed);
    }

    /** Updates the other keys with which the user may have declared a type that has changed. */
    private static Mapping retyped(Mapping merged, Mapping user, Mapping old, Mapping proposed) {
        String physical = user.text(PHYSICAL);
        if (type(old).equals(type(proposed))) {
            String before = "(" + child(old, OPTIONS).text("maxLength") + ")";
            String limit = child(proposed, OPTIONS).text("maxLength");
            return physical.contains(before)
                    ? with(
                            merged,
                            PHYSICAL,
                            node(
                                    physical.replace(
                                            before, limit.isEmpty() ? "" : "(" + limit + ")")))
                    : merged;
        }
        YamlNode stored = proposed.get(PHYSICAL).orElse(EMPTY);
        if (old.has(PHYSICAL) && proposed.has(PHYSICAL) && physical.contains("(")) {
            stored =
                    node(
                            stored.text()
                                    .replace(
                                            "decimal",
                                            physical.substring(0, physical.indexOf('('))));
        }
        Mapping typed = with(with(merged, LOGICAL, node(proposed.text(LOGICAL))), PHYSICAL, stored);
        return ExtensionProperties.get(proposed, "type").isPresent()
                ? typed
                : with(
                        typed,
                        CUSTOM,
                        items(typed.mappings(CUSTOM), List.of(extension("type", "")), List.of()));
    }

    private static List<String> type(Mapping property) {
        return List.of(
                property.text(LOGICAL),
                property.text(PHYSICAL),
                child(property, OPTIONS).text("format"));
    }

    /** Columns are matched by position, because a proposal only appends. */
    private static YamlNode properties(
            List<Mapping> user, List<Mapping> old, List<Mapping> proposed) {
        List<YamlNode> merged = new ArrayList<>(user);
        for (int i = 0; i < proposed.size(); i++) {
            if (i >= old.size()) {
                merged.add(proposed.get(i));
            } else if (i < user.size()) {
                merged.set(i, merge(user.get(i), old.get(i), proposed.get(i)));
            }
        }
        return list(merged);
    }

    /** Merges custom properties by name, and quality rules by metric. */
    private static YamlNode items(List<Mapping> user, List<Mapping> old, List<Mapping> proposed) {
        List<YamlNode> merged = new ArrayList<>();
        for (Mapping item : user) {
            Optional<Mapping> before = find(old, item);
            Optional<Mapping> after = find(proposed, item);
            if (before.isEmpty() || after.isPresent()) {
                merged.add(merge(item, before.orElse(EMPTY), after.orElse(EMPTY)));
            }
        }
        proposed.stream()
                .filter(it -> !old.contains(it) && find(user, it).isEmpty())
                .forEach(merged::add);
        return list(merged);
    }

    private static Optional<Mapping> find(List<Mapping> items, Mapping like) {
        return items.stream()
                .filter(it -> Objects.equals(identity(it), identity(like)))
                .findFirst();
    }

    private static @Nullable Object identity(Mapping item) {
        String name = item.has("property") ? item.text("property") : QualityMetric.of(item);
        return name.isEmpty() ? item.plain() : name;
    }

    private static Mapping withExtension(Mapping holder, String name, String value) {
        return with(
                holder,
                CUSTOM,
                items(holder.mappings(CUSTOM), List.of(), List.of(extension(name, value))));
    }

    private static Mapping extension(String name, String value) {
        return (Mapping) node(OdcsElement.property(ExtensionProperties.PREFIX + name, value));
    }

    /** Sets a key, or removes it if the value is an empty mapping. */
    private static Mapping with(Mapping mapping, String key, YamlNode value) {
        List<YamlNode.Entry> entries = new ArrayList<>(mapping.entries());
        entries.removeIf(it -> it.key().equals(key));
        if (!value.equals(EMPTY)) {
            entries.add(new YamlNode.Entry(NOWHERE, key, value));
        }
        return new Mapping(NOWHERE, entries);
    }

    private static Mapping child(Mapping parent, String key) {
        return parent.get(key).orElse(EMPTY) instanceof Mapping it ? it : EMPTY;
    }

    private static YamlNode list(List<YamlNode> items) {
        return items.isEmpty() ? EMPTY : new YamlNode.Sequence(NOWHERE, items);
    }

    private static YamlNode node(Object plain) {
        return YamlNode.of(plain, NOWHERE);
    }
}
