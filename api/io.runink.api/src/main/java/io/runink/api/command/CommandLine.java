package io.runink.api.command;

/** Executes commands inside a running kernel. Implemented by the CLI module. */
@Callback
public interface CommandLine {

    /**
     * Executes one command. Never throws: errors are reported on {@code err} and in the exit
     * status.
     *
     * @return the exit status
     */
    int execute(Invocation invocation);
}
