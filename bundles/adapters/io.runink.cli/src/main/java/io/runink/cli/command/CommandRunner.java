package io.runink.cli.command;

import java.util.List;

/** Executes a command from its arguments. Used by commands that invoke other commands. */
@FunctionalInterface
public interface CommandRunner {

    /** Executes the command in a session and returns its exit status. */
    int execute(Session session, List<String> words);
}
