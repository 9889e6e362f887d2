package io.runink.cli.command;

import io.runink.api.herd.IsolationLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that specifies the isolation level of a run. */
public final class IsolationOption {

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            converter = IsolationLevelConverter.class,
            description =
                    "Isolation level: full, sandbox, process or none. The level that the herd"
                            + " requires is the default and the minimum.")
    @Nullable IsolationLevel level;

    /** Returns the level, or null to use the herd's level. */
    public @Nullable IsolationLevel level() {
        return level;
    }
}
