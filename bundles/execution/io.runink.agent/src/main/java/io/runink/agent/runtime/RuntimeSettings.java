package io.runink.agent.runtime;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The settings of a node for runtimes.
 *
 * @param unusedDays the days after which an unused runtime is removed; 0 for never
 * @param mebibytes the limit on the disk space of one build
 * @param environment the variables of this process, which determine tools and package sources
 */
public record RuntimeSettings(int unusedDays, int mebibytes, Map<String, String> environment) {

    /** Returns the first of some variables that is set; empty if none is. */
    String variable(String... names) {
        return Arrays.stream(names)
                .map(it -> environment.getOrDefault(it, ""))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse("");
    }

    static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+")).filter(it -> !it.isEmpty()).toList();
    }
}
