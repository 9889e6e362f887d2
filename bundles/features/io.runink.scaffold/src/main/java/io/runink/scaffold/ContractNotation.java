package io.runink.scaffold;

import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractFormats.Notation;
import io.runink.api.contract.ContractReader;
import io.runink.api.discover.Discovery;
import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.preview.PipelineGenerator;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the notation of a generated contract, and converts the proposal to it. */
final class ContractNotation {

    private ContractNotation() {}

    /** Returns the notation that a herd file of the workspace specifies; Java if none does. */
    static Notation ofWorkspace(Workspace workspace, Supplier<HerdReader> herdReader) {
        Path root = workspace.root();
        for (String file : herdFiles(root)) {
            String text = TextFile.read(root.resolve(file), file);
            if (!text.contains(PipelineGenerator.FORMAT_LABEL)) {
                continue;
            }
            Herd herd = herdReader.get().read(file, text).orThrow();
            String format = herd.labels().getOrDefault(PipelineGenerator.FORMAT_LABEL, "java");
            if (format.equals("odcs")) {
                return Notation.ODCS;
            }
            if (!format.equals("java")) {
                throw new RuninkException(
                        ServiceError.WRONG_USAGE.at(
                                Location.of(file),
                                "label '%s' is '%s', expected java or odcs"
                                        .formatted(PipelineGenerator.FORMAT_LABEL, format),
                                "correct it"));
            }
        }
        return Notation.JAVA;
    }

    static List<String> herdFiles(Path root) {
        try (Stream<Path> files = Files.list(root.resolve("herd"))) {
            return files.map(it -> "herd/" + it.getFileName())
                    .filter(it -> it.endsWith(".herd"))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        } catch (IOException e) {
            throw AtomicFile.unreadable("herd", e);
        }
    }

    /** Returns a proposal as an ODCS document, which starts with the comment on its basis. */
    static String odcs(
            ServiceContext context,
            Supplier<ContractFormats> formats,
            Supplier<ContractReader> contractReader,
            Discovery.Proposal proposal) {
        return odcs(context, formats, contractReader, proposal.record() + ".java", proposal.java());
    }

    static String odcs(
            ServiceContext context,
            Supplier<ContractFormats> formats,
            Supplier<ContractReader> contractReader,
            String name,
            String java) {
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            AtomicFile.write(folder.path().resolve(name), name, java);
            ContractFile file = contractReader.get().read(List.of(name), folder.path()).orThrow();
            return java.lines()
                            .filter(it -> it.startsWith("// "))
                            .map(it -> "#" + it.substring("//".length()) + "\n")
                            .collect(Collectors.joining())
                    + formats.get().toOdcs(file);
        }
    }
}
