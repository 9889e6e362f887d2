package io.runink.service.compliance;

import java.util.List;
import java.util.Map;

/**
 * The personal values in files that should contain none.
 *
 * @param sources the datasets that the values were read from
 * @param compared the columns and nested members that the values were read from
 * @param values how many values were searched for
 * @param files how many files were searched
 */
public record LeakReport(
        List<String> sources,
        List<String> compared,
        int values,
        int files,
        List<LeakedValues> leaks,
        Map<String, String> unsearched,
        List<String> missing,
        EvidenceEnvelope evidence)
        implements SignedReport {

    /** A file, with the number of distinct values that it contains of each column. */
    public record LeakedValues(String file, Map<String, Integer> columns) {}

    @Override
    public boolean findings() {
        return !leaks.isEmpty();
    }
}
