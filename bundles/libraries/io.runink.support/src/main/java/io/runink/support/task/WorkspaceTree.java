package io.runink.support.task;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The files of a workspace that can be sources.
 *
 * @param files their sorted paths, relative to the workspace
 */
public record WorkspaceTree(List<String> files) {

    /** The top-level directories that Runink writes to. They can be large, or contain uploads. */
    private static final Set<String> GENERATED = Set.of("dags", "herds", "out");

    /** The entries that mark another workspace, a Python environment or an excluded directory. */
    private static final List<String> FOREIGN = List.of(".runink", "pyvenv.cfg", ".runiignore");

    /** Other tools install third-party files here, which must not be deployed as scenarios. */
    private static final Set<String> PACKAGES = Set.of("node_modules", "dbt_packages");

    /**
     * Searches a workspace, except for hidden, generated and foreign directories. Links to
     * directories are not followed.
     *
     * @param unreadable receives each directory that cannot be read
     */
    public static WorkspaceTree of(Path root, BiConsumer<String, IOException> unreadable) {
        List<String> all = new ArrayList<>();
        search(root, "", all, unreadable);
        Collections.sort(all);
        return new WorkspaceTree(all);
    }

    private static void search(
            Path directory,
            String prefix,
            List<String> found,
            BiConsumer<String, IOException> unreadable) {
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
                    search(entry, prefix + name + "/", found, unreadable);
                }
            }
        } catch (IOException e) {
            unreadable.accept(prefix.isEmpty() ? directory.toString() : prefix, e);
        }
    }

    public List<String> scenarios() {
        return matching(".*\\.dsl|features/.*\\.feature");
    }

    public List<String> contracts() {
        return matching("contracts/.*\\.(java|yaml|yml|odcs\\.json)");
    }

    /** Returns the paths that match a regular expression. */
    public List<String> matching(String pattern) {
        return files.stream()
                .filter(Pattern.compile(pattern, Pattern.DOTALL).asMatchPredicate())
                .toList();
    }
}
