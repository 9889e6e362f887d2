package io.runink.delivery.drift;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.DriftDetector;
import io.runink.service.Workspace;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Applies proposed versions to contract files that are compiled together. Each edit is compiled and
 * compared with its proposal, and no file changes before {@link #commit}.
 */
final class ContractUpdate {

    private final Workspace workspace;
    private final DriftServices services;
    private final List<String> files;
    private final ContractFile declared;
    private final Map<String, String> edited = new TreeMap<>();
    private List<Contract> contracts;

    /** Creates an update of files, which are relative to the workspace and have this content. */
    ContractUpdate(
            Workspace workspace,
            DriftServices services,
            List<String> files,
            ContractFile declared) {
        this.workspace = workspace;
        this.services = services;
        this.files = files;
        this.declared = declared;
        this.contracts = declared.contracts();
    }

    /** Returns the contracts, including the edits so far. */
    List<Contract> contracts() {
        return contracts;
    }

    String file(Contract contract) {
        return declared.places()
                .getOrDefault(contract.name(), Location.of(files.getFirst()))
                .file();
    }

    /** Stages an edit, or returns the reason why it would not result in the proposal. */
    Optional<String> stage(Contract old, DriftDetector.Report report) {
        String file = file(old);
        String text =
                services.formats()
                        .get()
                        .update(file, text(file), old, report.proposed(), report.java());
        List<Contract> wanted =
                contracts.stream().map(it -> it.equals(old) ? report.proposed() : it).toList();
        Outcome<ContractFile> read = read(file, text);
        if (read instanceof Outcome.Refused<ContractFile> refused) {
            return Optional.of(
                    "the result would not compile ("
                            + refused.problems().getFirst().message()
                            + ")");
        }
        if (!same(wanted, read.orThrow().contracts())) {
            return Optional.of("the result would differ from the proposed version");
        }
        contracts = read.orThrow().contracts();
        edited.put(file, text);
        return Optional.empty();
    }

    private Outcome<ContractFile> read(String changed, String text) {
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            List<String> copies = new ArrayList<>();
            for (String file : files) {
                // The original path may lead out of the directory.
                String copy = copies.size() + "/" + Path.of(file).getFileName();
                AtomicFile.write(
                        folder.path().resolve(copy),
                        file,
                        file.equals(changed) ? text : text(file));
                copies.add(copy);
            }
            return services.contractReader().get().read(copies, folder.path());
        }
    }

    private String text(String file) {
        String text = edited.get(file);
        return text == null ? TextFile.read(workspace.root().resolve(file), file) : text;
    }

    /** Writes the staged edits. */
    void commit() {
        edited.forEach((file, text) -> replace(workspace.root().resolve(file), file, text));
    }

    /** Adds the new columns to the inputs of golden tests, and returns the changed files. */
    List<String> extendGoldens() {
        List<String> changed = new ArrayList<>();
        for (int i = 0; i < contracts.size(); i++) {
            Contract old = declared.contracts().get(i);
            changed.addAll(
                    new GoldenInputs(
                                    workspace,
                                    services.scenarioReader(),
                                    services.compiler(),
                                    services.plugins().get().schemes())
                            .extend(file(old), old, contracts.get(i)));
        }
        return changed;
    }

    /** Replaces a file's content. A symbolic link and the file's permissions remain. */
    static void replace(Path target, String file, String text) {
        try {
            Path path = target.toRealPath();
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
            AtomicFile.write(path, file, text);
            Files.setPosixFilePermissions(path, permissions);
        } catch (IOException e) {
            throw AtomicFile.unwritable(file, e);
        }
    }

    private boolean same(List<Contract> wanted, List<Contract> found) {
        boolean same = wanted.size() == found.size();
        for (int i = 0; same && i < wanted.size(); i++) {
            Contract one = wanted.get(i);
            Contract other = found.get(i);
            same =
                    one.equals(other)
                            || (one.version().equals(other.version())
                                    && services.comparer()
                                            .get()
                                            .compare(one, other)
                                            .changes()
                                            .isEmpty());
        }
        return same;
    }
}
