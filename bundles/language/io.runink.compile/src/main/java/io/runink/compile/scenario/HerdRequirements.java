package io.runink.compile.scenario;

import io.runink.api.error.Outcome;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.compile.diagnostic.Problems;
import io.runink.support.task.WorkspaceFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the requirements that a herd definition ({@code herd/NAME.herd} in the workspace) imposes
 * on scenarios.
 */
public final class HerdRequirements {

    private static final String FOLDER = "herd";
    private static final String SUFFIX = ".herd";

    private HerdRequirements() {}

    /**
     * Returns whether personal data must be masked. The definition is parsed only if it mentions
     * that setting, in which case an invalid definition is an error.
     *
     * @param herd the herd that runs the scenario; empty for the workspace's only herd
     */
    public static boolean masked(
            String herd, Path workspace, HerdReader reader, Problems problems) {
        List<String> files =
                herd.isEmpty() ? CompilerInputs.read(() -> all(workspace)) : List.of(herd + SUFFIX);
        if (files.size() != 1) {
            return false;
        }
        String file = FOLDER + "/" + files.getFirst();
        if (!(CompilerInputs.file(workspace, file)
                instanceof WorkspaceFile.Content(byte[] bytes))) {
            return false;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (!text.contains(Herd.PERSONAL_DATA)) {
            return false;
        }
        Outcome<Herd> read = reader.read(file, text);
        return problems.take(read).filter(Herd::masksPersonalData).isPresent();
    }

    private static List<String> all(Path workspace) {
        try (Stream<Path> files = Files.list(workspace.resolve(FOLDER))) {
            return files.map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> it.endsWith(SUFFIX))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
