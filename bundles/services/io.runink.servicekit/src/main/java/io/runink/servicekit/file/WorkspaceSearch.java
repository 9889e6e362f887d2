package io.runink.servicekit.file;

import io.runink.service.workspace.WorkspaceFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the source files of a workspace. */
public final class WorkspaceSearch {

    /** The top-level directories that Runink writes to. They can be large, or contain uploads. */
    private static final Set<String> GENERATED = Set.of("dags", "herds", "out");

    /** The entries that mark another workspace, a Python environment or an excluded directory. */
    private static final List<String> FOREIGN = List.of(".runink", "pyvenv.cfg", ".runiignore");

    /** Other tools install third-party files here, which must not be deployed as scenarios. */
    private static final Set<String> PACKAGES = Set.of("node_modules", "dbt_packages");

    private WorkspaceSearch() {}

    /**
     * Searches a workspace, except for hidden, generated and foreign directories. Links to
     * directories are not followed.
     *
     * @throws io.runink.api.error.RuninkException if a directory cannot be read, because a missing
     *     scenario would look like a removed one
     */
    public static WorkspaceFiles find(Path root) {
        List<String> all = new ArrayList<>();
        search(root, "", all);
        Collections.sort(all);
        return new WorkspaceFiles(
                matching(all, ".*\\.dsl|features/.*\\.feature"),
                matching(all, "contracts/.*\\.(java|yaml|yml|odcs\\.json)"),
                matching(all, ".*\\.herd"),
                matching(all, ".*\\.policy"),
                matching(all, "environments/[^/]*\\.toml"));
    }

    private static void search(Path directory, String prefix, List<String> found) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (name.startsWith(".")) {
                    continue;
                }
                if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    found.add(prefix + name);
                } else if (!GENERATED.contains(prefix + name)
                        && !PACKAGES.contains(name)
                        && FOREIGN.stream().noneMatch(it -> Files.exists(entry.resolve(it)))) {
                    search(entry, prefix + name + "/", found);
                }
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(prefix.isEmpty() ? directory.toString() : prefix, e);
        }
    }

    private static List<String> matching(List<String> files, String pattern) {
        return files.stream()
                .filter(Pattern.compile(pattern, Pattern.DOTALL).asMatchPredicate())
                .toList();
    }
}
