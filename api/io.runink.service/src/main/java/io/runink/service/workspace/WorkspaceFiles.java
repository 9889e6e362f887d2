package io.runink.service.workspace;

import java.util.List;

/**
 * The source files of a workspace, as sorted paths from its root.
 *
 * @param scenarios the {@code *.dsl} files, and the {@code *.feature} files in {@code features/}
 * @param contracts the Java and ODCS files in {@code contracts/}
 * @param herds the {@code *.herd} files
 * @param policies the {@code *.policy} files
 * @param environments the {@code *.toml} files directly in {@code environments/}
 */
public record WorkspaceFiles(
        List<String> scenarios,
        List<String> contracts,
        List<String> herds,
        List<String> policies,
        List<String> environments) {}
