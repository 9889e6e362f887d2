package io.runink.api.command;

import org.osgi.annotation.versioning.ConsumerType;

/** Executes commands inside a running kernel. Implemented by the CLI module. */
@ConsumerType
public interface CommandLine {

    /**
     * Executes one command. Never throws: errors are reported on {@code err} and in the exit
     * status.
     *
     * @return the exit status
     */
    int execute(Invocation invocation);
}
