package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.Violations.Kind;
import java.util.ArrayList;
import java.util.List;

/** Compares the plan or the certificate of an erasure with the places that have the person. */
final class ErasureClaims {

    private final JsonNode plan;
    private final Violations violations;
    private final List<String> listed = new ArrayList<>();

    ErasureClaims(JsonNode plan, Violations violations) {
        this.plan = plan;
        this.violations = violations;
        violations.require(plan.has("places"), Kind.ERROR, "the search failed: " + plan);
        plan.path("unsearched").fieldNames().forEachRemaining(listed::add);
        for (JsonNode place : plan.path("places")) {
            if (!place.path("state").asText().equals("pseudonymised")) {
                listed.add(place.path("dataset").asText());
            }
        }
    }

    /**
     * Checks a place that has clear values of the person. An output must be reported as erasable,
     * held or not searched, and only a legal hold permits a certificate.
     *
     * @param output the name of the table or directory; empty for other places
     * @param writer its pipeline, which is reported instead if its lineage has expired
     */
    void requireAdmitted(String place, String output, String writer, boolean held) {
        violations.require(
                held || !plan.path("erased").asBoolean(),
                Kind.FALSE_CERTIFICATE,
                "the erasure was certified, but the person is in " + place);
        violations.require(
                output.isEmpty()
                        || plan.path("missing").toString().contains("/" + writer + "\"")
                        || listed.stream().anyMatch(it -> it.matches(".*\\b" + output + "\\b.*")),
                Kind.FALSE_CERTIFICATE,
                (plan.toString().contains(output)
                                ? "reported as pseudonymized: "
                                : "not reported: ")
                        + place);
    }
}
