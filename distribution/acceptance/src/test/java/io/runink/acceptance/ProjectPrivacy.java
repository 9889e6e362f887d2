package io.runink.acceptance;

import static io.runink.acceptance.OperatedHerd.items;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.runink.acceptance.ModelDataset.Part;
import io.runink.acceptance.Violations.Kind;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the personal values that a {@link DatasetHistory} has stored with Runink's claims. */
record ProjectPrivacy(
        GeneratedProject project,
        ModelRows model,
        DatasetOracle oracle,
        OperatedHerd herd,
        Violations violations) {

    /** Requests or certifies the erasure, and checks that the result omits no place. */
    JsonNode erase(String step) throws IOException, SQLException {
        String key = model.marker("key", ModelRows.ERASED);
        JsonNode plan =
                herd.run("compliance", "erase", key, step, "--herd", project.id, "--json").json();
        ErasureClaims claims = new ErasureClaims(plan, violations);
        search().forEach((place, markers) -> {
            if (markers.contains(key)) {
                Optional<ModelDataset> dataset = project.dataset(place);
                claims.requireAdmitted(
                        place,
                        dataset.map(it -> it.name).orElse(""),
                        dataset.filter(it -> it.branch != null)
                                .map(it -> it.writer().name)
                                .orElse(""),
                        false);
            }
        });
        for (JsonNode it : plan.path("datasets")) {
            String evidence = it.path("evidence").asText();
            String place = it.path("dataset").asText();
            violations.require(
                    !evidence.equals("rebuilt") || lacksPerson(place),
                    Kind.FALSE_CERTIFICATE,
                    place + " counts as rebuilt, but has the person");
        }
        return plan;
    }

    /** Returns whether an output has the erased person's key neither clear nor as a pseudonym. */
    boolean lacksPerson(String place) {
        String key = model.marker("key", ModelRows.ERASED);
        List<String> forms = new ArrayList<>(List.of(key));
        IntStream.rangeClosed(1, model.secret)
                .forEach(it -> forms.add(ModelRows.pseudonym(key, it)));
        return oracle.rows().entrySet().stream()
                .filter(it -> project.dataset(place).equals(Optional.of(it.getKey().dataset())))
                .noneMatch(it -> forms.stream().anyMatch(it.getValue().toString()::contains));
    }

    /** Checks that every stored value has a form that the record of its dataset admits. */
    void checkRecords() {
        if (GeneratedProject.RELEASED) {
            return;
        }
        Map<ModelDataset, JsonNode> records = new HashMap<>();
        for (String uri :
                herd.json("datasets", "list", "--herd", project.id).findValuesAsText("uri")) {
            project.dataset(uri)
                    .filter(it -> it.branch != null && !it.isTotal())
                    .ifPresent(it ->
                            records.computeIfAbsent(
                                    it,
                                    _ -> herd.json("datasets", "show", uri, "--herd", project.id)));
        }
        oracle.rows()
                .forEach((part, rows) -> {
                    JsonNode record =
                            records.getOrDefault(part.dataset(), MissingNode.getInstance());
                    for (String row : part.dataset().isTotal() ? List.<String>of() : rows) {
                        String[] values = row.split(",", -1);
                        requireRecorded(record, part, "person", "key", values[1]);
                        requireRecorded(record, part, "email", "email", values[2]);
                        // A task's output inherits only the columns that were personal when it ran.
                        if (!part.dataset().writer().isTask() || !values[3].startsWith("marker")) {
                            requireRecorded(record, part, "phone", "phone", values[3]);
                        }
                    }
                });
    }

    private void requireRecorded(
            JsonNode record, Part part, String column, String marker, String value) {
        if (value.equals("***")) {
            return;
        }
        String stored =
                value.startsWith("marker")
                        ? "clear"
                        : isCurrentPseudonym(marker, value) ? "pseudonym" : "replaced pseudonym";
        List<String> admitted =
                items(record.path("protection"))
                        .filter(it -> it.path("name").asText().equals(column))
                        .filter(it -> !marker.equals("key") || it.path("subjectKey").asBoolean())
                        .flatMap(it -> items(it.path("forms")))
                        .filter(it -> covers(it.path("hours"), part.key()))
                        .map(it -> it.at("/masks/0"))
                        .map(it ->
                                (it.path("replaced").asBoolean() ? "replaced " : "")
                                        + it.path("method").asText("clear"))
                        .toList();
        violations.require(
                admitted.contains(stored),
                Kind.UNRECORDED_FORM,
                "%s has a %s %s, but its record admits %s"
                        .formatted(part, stored, column, admitted));
    }

    private boolean isCurrentPseudonym(String marker, String value) {
        return IntStream.range(0, ModelRows.PERSONS)
                .anyMatch(it ->
                        ModelRows.pseudonym(model.marker(marker, it), model.secret).equals(value));
    }

    /** An empty list stands for the whole dataset. */
    private static boolean covers(JsonNode ranges, String key) {
        String hour = key.contains("T") ? key : key + "T12";
        return ranges.isEmpty()
                || items(ranges)
                        .anyMatch(it ->
                                it.path("first").asText().compareTo(hour) <= 0
                                        && hour.compareTo(it.path("last").asText()) <= 0);
    }

    /** Checks that only sources have addresses, and that only rows have keys. */
    void checkPlaces() throws IOException, SQLException {
        search().forEach((place, markers) -> {
            boolean rows =
                    project.dataset(place).isPresent()
                            || place.contains("/rejected/")
                            || place.contains("/quarantine/");
            String all = markers.toString();
            violations.require(!all.contains("email"), Kind.PRIVACY, "an address is in " + place);
            violations.require(
                    !all.contains("key") || (rows && project.keyMask.isEmpty()),
                    Kind.PRIVACY,
                    "a key is in " + place);
        });
    }

    /** Returns the clear markers outside the sources. */
    private Map<String, Set<String>> search() throws IOException, SQLException {
        StoredMarkers found =
                new StoredMarkers(Pattern.compile("marker" + project.id + "(key|email)[0-9]"));
        Runi runi = herd.runi();
        Instant since = project.created.minusSeconds(1);
        found.searchFiles(runi.folder(), since);
        found.searchFiles(runi.home(), since);
        oracle.rows().forEach((part, rows) -> found.searchText(part.toString(), rows.toString()));
        found.byPlace().keySet().removeIf(it -> it.startsWith(runi.folder() + "/data/"));
        return found.byPlace();
    }
}
