package io.runink.audit.check;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractReader;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.service.Workspace;
import io.runink.service.workspace.WorkspaceCheck.EarlierContracts;
import io.runink.service.workspace.WorkspaceFiles;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.file.WorkspaceSearch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The contracts of a workspace at a Git revision. They are found as the current ones are, so a
 * contract may have moved to another file or notation since.
 *
 * @param complete whether all files of that revision compile
 */
record GitContracts(String revision, List<ContractSet> sets, boolean complete)
        implements EarlierContracts {

    /** An entry of {@code ls-tree -l} for a regular file: its object, size and path. */
    private static final Pattern FILE =
            Pattern.compile("100[0-7]{3} blob (\\w+) +([0-9]+)\t(.*)", Pattern.DOTALL);

    private static final Pattern SOURCE =
            Pattern.compile(
                    "(?is).*\\.(dsl|feature|java|yaml|yml|odcs\\.json|runiignore)"
                            + "|contracts/.*\\.json");

    /** Larger source files do not compile. */
    private static final int BYTES_MAX = 1024 * 1024;

    static GitContracts at(
            Workspace workspace,
            Supplier<ContractReader> contractReader,
            Supplier<ScenarioReader> scenarioReader,
            String revision) {
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            Path root = folder.path();
            extract(new Git(workspace.root()), revision, root);
            WorkspaceFiles files = WorkspaceSearch.find(root);
            List<Scenario> scenarios = new ArrayList<>();
            boolean parsed = true;
            for (String file : files.scenarios()) {
                try {
                    String text = TextFile.read(root.resolve(file), file);
                    scenarios.addAll(scenarioReader.get().read(file, text).orThrow());
                } catch (RuninkException _) {
                    parsed = false;
                }
            }
            List<ContractSet> sets = ContractSet.of(contractReader.get(), root, files, scenarios);
            return new GitContracts(
                    revision, sets, parsed && sets.stream().allMatch(it -> it.errors().isEmpty()));
        } catch (IOException e) {
            throw CheckError.REVISION.exception(
                    "Git revision '" + revision + "' cannot be read (" + e.getMessage() + ")",
                    "specify a branch, tag or commit; in a shallow clone, fetch it first");
        }
    }

    /** Copies the source files without a checkout, which would also write data and run filters. */
    private static void extract(Git git, String revision, Path into) throws IOException {
        List<Matcher> files =
                git.list("ls-tree", "-r", "-l", "-z", "--end-of-options", revision).stream()
                        .map(FILE::matcher)
                        .filter(Matcher::matches)
                        .filter(it -> SOURCE.matcher(it.group(3)).matches())
                        .filter(it -> Long.parseLong(it.group(2)) <= BYTES_MAX)
                        .filter(it -> into.resolve(it.group(3)).normalize().startsWith(into))
                        .toList();
        String objects = files.stream().map(it -> it.group(1) + "\n").collect(Collectors.joining());
        // With an empty format, each object is between two line feeds.
        InputStream contents = new ByteArrayInputStream(git.run(objects, "cat-file", "--batch="));
        for (Matcher file : files) {
            Path path = into.resolve(file.group(3));
            Files.createDirectories(path.resolveSibling(""));
            if (contents.read() != '\n') {
                throw new IOException("the content of '" + file.group(3) + "' is missing");
            }
            Files.write(path, contents.readNBytes(Integer.parseInt(file.group(2))));
            contents.skipNBytes(1);
        }
    }

    @Override
    public List<Contract> versions(String herd, Contract current) {
        // Herds may use the same ID for unrelated contracts, but a scenario may also have moved.
        List<Contract> own = versions(current, it -> it.herd().equals(herd));
        List<Contract> found = own.isEmpty() ? versions(current, _ -> true) : own;
        if (found.isEmpty() && !complete) {
            throw CheckError.SKIPPED.exception(
                    "the contract was not found in '"
                            + revision
                            + "', where some files have errors",
                    "compare with a revision that compiles");
        }
        return found;
    }

    private List<Contract> versions(Contract current, Predicate<ContractSet> wanted) {
        return sets.stream()
                .filter(wanted)
                .flatMap(it -> it.contracts().stream())
                .filter(it -> it.id().equals(current.id()))
                .toList();
    }
}
