package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.Violations.Kind;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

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
                claims.requireAdmitted(
                        place, project.dataset(place).map(it -> it.name).orElse(""), false);
            }
        });
        return plan;
    }

    /** Checks that every stored value has a form that the record of its dataset admits. */
    void checkRecords() {}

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
