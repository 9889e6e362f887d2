package io.runink.cli.lineage;

import picocli.CommandLine.Option;

/** Restricts a command to one herd. */
final class HerdFilter {

    @Option(names = "--herd", paramLabel = "NAME", description = "Consider only this herd.")
    String name = "";
}
