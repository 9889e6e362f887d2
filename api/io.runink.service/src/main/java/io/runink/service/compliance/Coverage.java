package io.runink.service.compliance;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The datasets that a report must cover. Each is unchecked until the report provides evidence for
 * it, so a dataset that no search knows how to handle becomes a gap instead of a success.
 */
public final class Coverage {

    private final Map<String, String> scope;
    private final Set<String> checked = new HashSet<>();

    /**
     * Starts without evidence.
     *
     * @param scope the URIs of the datasets, each with the reason to report if it remains unchecked
     */
    public Coverage(Map<String, String> scope) {
        this.scope = Map.copyOf(scope);
    }

    /** Records that a dataset was searched, or that the search has reported its own gap for it. */
    public void checked(String dataset) {
        checked.add(dataset);
    }

    /** Returns whether a dataset is in the scope, and has no evidence. */
    public boolean lacks(String dataset) {
        return scope.containsKey(dataset) && !checked.contains(dataset);
    }

    /** Returns the datasets without evidence, with the reasons. */
    public SortedMap<String, String> unchecked() {
        SortedMap<String, String> open = new TreeMap<>(scope);
        open.keySet().removeAll(checked);
        return open;
    }
}
