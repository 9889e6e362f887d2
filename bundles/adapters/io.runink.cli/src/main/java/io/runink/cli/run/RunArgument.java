package io.runink.cli.run;

import picocli.CommandLine.Parameters;

/** The argument that identifies a run. */
final class RunArgument {

    @Parameters(paramLabel = "ID", description = "Run ID, or a unique prefix of it.")
    String id = "";
}
