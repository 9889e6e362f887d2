package io.runink.cli.contract;

import io.runink.cli.command.Folders;
import io.runink.service.registry.ContractRegistry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code contract diff}. */
final class DiffOptions {

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "Old version: FILE, FILE#ID, ID or ID@VERSION.")
    String before = "";

    @Parameters(index = "1", paramLabel = "NEW", description = "New version, in the same form.")
    String after = "";

    @Option(
            names = "--compatible",
            paramLabel = "DIRECTION",
            description =
                    "Exit with status 1 unless this compatibility is proven: backward, forward or"
                            + " full.")
    @Nullable String compatible;

    @Option(names = "--untried", description = "Do not start a run to test the example rows.")
    boolean untried;

    ContractRegistry.DiffRequest request(Folders folders, String herd) {
        return new ContractRegistry.DiffRequest(
                herd, source(folders, before), source(folders, after), compatible, !untried);
    }

    /** Interprets an argument as a file if that exists, and otherwise as a recorded contract. */
    static ContractRegistry.ContractSource source(Folders folders, String argument) {
        String file = argument.split("#", -1)[0];
        return new ContractRegistry.ContractSource(
                argument, folders.existingFile(file).isPresent() ? folders.input(file) : null);
    }
}
