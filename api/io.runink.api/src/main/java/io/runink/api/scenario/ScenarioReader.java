package io.runink.api.scenario;

import io.runink.api.error.Outcome;
import java.util.List;
import java.util.Map;

/** Parses scenario files. Has no side effects. */
public interface ScenarioReader {

    /**
     * Parses a file's scenarios. A file without any is reported as a problem.
     *
     * @param file the file name, for error locations
     * @param text the file's content
     */
    Outcome<List<Scenario>> read(String file, String text);

    /**
     * Parses a YAML file of another tool that a scenario refers to. It is read as Python programs
     * read it: as YAML 1.1, with merge keys, and the last duplicate key wins.
     *
     * @return the top-level mapping; empty for an empty file
     * @throws IllegalArgumentException if it is invalid; the message is a phrase to append to the
     *     file name, and quotes no content
     */
    default Map<?, ?> yaml(String text) {
        throw new IllegalArgumentException("cannot be read without a YAML parser");
    }
}
