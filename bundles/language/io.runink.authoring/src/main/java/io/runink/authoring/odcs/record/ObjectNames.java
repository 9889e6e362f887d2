package io.runink.authoring.odcs.record;

import io.runink.api.error.Location;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.odcs.QualityMetric;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Indexes the schema objects of all documents in a compilation by name and ID. */
final class ObjectNames {

    /** The target property of a relationship. */
    record End(String record, ObjectColumns.Column column) {}

    private final IdentityHashMap<Mapping, String> records = new IdentityHashMap<>();
    private final Map<String, Mapping> byName = new HashMap<>();
    private final Map<String, Mapping> byId = new HashMap<>();

    ObjectNames(List<Mapping> contracts, OdcsDiagnostics diagnostics) {
        Map<String, Location> taken = new HashMap<>();
        for (Mapping contract : contracts) {
            for (Mapping object : contract.mappings("schema")) {
                String own = ExtensionProperties.text(object, "name");
                String record = JavaNames.type(own.isEmpty() ? object.text("name") : own);
                Location place = LogicalTypes.place(object, "name");
                Location first = taken.putIfAbsent(record, place);
                if (first != null && !object.mappings("properties").isEmpty()) {
                    diagnostics.error(
                            FormatError.CONTRADICTION,
                            place,
                            "schema object '"
                                    + Excerpt.of(object.text("name"))
                                    + "' has the same name in scenarios, '"
                                    + record
                                    + "', as the one at "
                                    + first,
                            "rename one, or set its custom property 'runink.name'");
                }
                records.put(object, record);
                byName.putIfAbsent(object.text("name"), object);
                byName.putIfAbsent(object.text("physicalName"), object);
                byId.putIfAbsent(object.text("id"), object);
            }
        }
        byName.remove("");
        byId.remove("");
    }

    /** Returns the record name of an object. */
    String record(Mapping object) {
        return records.getOrDefault(object, "");
    }

    /**
     * Resolves a reference such as {@code customers.id} or {@code schema/customers/properties/id}.
     */
    Optional<End> end(String reference) {
        int file = reference.indexOf('#');
        String path = reference.substring(file + 1);
        if (!path.contains("/")) {
            int dot = path.indexOf('.');
            return end(byName.get(path.substring(0, dot)), path.substring(dot + 1), false);
        }
        String[] steps = path.replaceFirst("^/", "").split("/", -1);
        return steps.length == 4 && steps[0].equals("schema") && steps[2].equals("properties")
                ? end(byId.getOrDefault(steps[1], byName.get(steps[1])), steps[3], true)
                : Optional.empty();
    }

    private Optional<End> end(@Nullable Mapping object, String property, boolean byId) {
        if (object == null) {
            return Optional.empty();
        }
        ObjectColumns columns = new ObjectColumns(object.mappings("properties"));
        return columns.all().stream()
                .filter(it -> byId && it.property().text("id").equals(property))
                .findFirst()
                .or(() -> columns.find(property))
                .map(it -> new End(record(object), it));
    }

    /**
     * Returns whether the properties form a unique key, so that a foreign key can refer to them.
     */
    boolean key(List<End> ends) {
        String record = ends.getFirst().record();
        Mapping object =
                records.entrySet().stream()
                        .filter(it -> it.getValue().equals(record))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElseThrow();
        List<String> names =
                ends.stream().map(it -> it.column().property().text("name")).sorted().toList();
        List<String> key =
                object.mappings("properties").stream()
                        .filter(it -> it.flag("primaryKey"))
                        .map(it -> it.text("name"))
                        .sorted()
                        .toList();
        boolean unique =
                ends.size() == 1
                        && (ends.getFirst().column().property().flag("unique")
                                || measured(ends.getFirst().column().property(), names));
        return names.equals(key) || unique || measured(object, names);
    }

    /** Returns whether a quality rule checks the properties for duplicates. */
    private static boolean measured(Mapping holder, List<String> names) {
        return holder.mappings("quality").stream()
                .filter(it -> QualityMetric.of(it).equals("duplicateValues"))
                .filter(it -> Tolerance.of(it).isPresent())
                .anyMatch(it -> {
                    List<String> listed =
                            it.get("arguments").orElse(null) instanceof Mapping arguments
                                    ? arguments.texts("properties").stream().sorted().toList()
                                    : List.of();
                    return listed.isEmpty() ? names.size() == 1 : listed.equals(names);
                });
    }
}
