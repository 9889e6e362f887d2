package io.runink.servicekit.file;

import io.runink.service.workspace.WorkspaceFiles;
import io.runink.support.task.WorkspaceTree;
import java.nio.file.Path;

/** Finds the source files of a workspace. */
public final class WorkspaceSearch {

    private WorkspaceSearch() {}

    /**
     * Searches a workspace, except for hidden, generated and foreign directories. Links to
     * directories are not followed.
     *
     * @throws io.runink.api.error.RuninkException if a directory cannot be read, because a missing
     *     scenario would look like a removed one
     */
    public static WorkspaceFiles find(Path root) {
        WorkspaceTree tree =
                WorkspaceTree.of(
                        root,
                        (directory, e) -> {
                            throw AtomicFile.unreadable(directory, e);
                        });
        return new WorkspaceFiles(
                tree.scenarios(),
                tree.contracts(),
                tree.matching(".*\\.herd"),
                tree.matching(".*\\.policy"),
                tree.matching("environments/[^/]*\\.toml"));
    }
}
