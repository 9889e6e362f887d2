package io.runink.agent.log;

import io.runink.agent.log.StoredOutput.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

public final class OutputText {

    private OutputText() {}

    /** Returns the first page of a run, with each line in the form {@code step: text}. */
    public static String of(Path home, String run) throws IOException {
        return StoredOutput.read(home, new Query(run, "", Map.of(), 0)).lines().stream()
                .map(it -> it.line().step() + ": " + it.line().text() + "\n")
                .collect(Collectors.joining());
    }
}
