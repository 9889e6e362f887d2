package io.runink.api.command;

import io.runink.api.access.Principal;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * One command-line invocation.
 *
 * @param arguments the arguments, without the program name
 * @param directory the caller's absolute working directory
 * @param home the absolute path of the home, which may not exist yet
 * @param terminal whether standard error is a terminal
 * @param in standard input; empty unless the command stores a secret
 * @param out the stream for results
 * @param err the stream for all other output
 * @param access the permissions of files created for the caller, from their umask, such as {@code
 *     rw-r--r--}; empty for owner-only
 * @param environment the caller's environment variables, which a long-running kernel does not
 *     inherit
 * @param caller the principal; only the owner may impersonate others with {@code --as}
 * @param files the files that the caller may specify
 * @param started receives the name of the work that the command waits for, which the client shows
 *     if the kernel is lost
 */
public record Invocation(
        List<String> arguments,
        Path directory,
        Path home,
        boolean terminal,
        InputStream in,
        PrintStream out,
        PrintStream err,
        String access,
        Map<String, String> environment,
        Principal caller,
        FileAccess files,
        Consumer<String> started) {

    public Invocation {
        arguments = List.copyOf(arguments);
        Objects.requireNonNull(directory, "directory is null");
        Objects.requireNonNull(home, "home is null");
        Objects.requireNonNull(in, "in is null");
        Objects.requireNonNull(out, "out is null");
        Objects.requireNonNull(err, "err is null");
        Objects.requireNonNull(access, "access is null");
        environment = Map.copyOf(environment);
        Objects.requireNonNull(caller, "caller is null");
        Objects.requireNonNull(files, "files is null");
        Objects.requireNonNull(started, "started is null");
    }

    /** Creates an invocation whose client is not told what it starts. */
    public Invocation(
            List<String> arguments,
            Path directory,
            Path home,
            boolean terminal,
            InputStream in,
            PrintStream out,
            PrintStream err,
            String access,
            Map<String, String> environment,
            Principal caller,
            FileAccess files) {
        this(
                arguments,
                directory,
                home,
                terminal,
                in,
                out,
                err,
                access,
                environment,
                caller,
                files,
                _ -> {});
    }

    /** Creates an invocation without uploads. Only the owner of the home may specify files. */
    public Invocation(
            List<String> arguments,
            Path directory,
            Path home,
            boolean terminal,
            InputStream in,
            PrintStream out,
            PrintStream err,
            String access,
            Map<String, String> environment,
            Principal caller) {
        this(
                arguments,
                directory,
                home,
                terminal,
                in,
                out,
                err,
                access,
                environment,
                caller,
                caller.kind() == Principal.Kind.OWNER ? FileAccess.LOCAL : FileAccess.REMOTE);
    }

    /** Creates an invocation by the owner of the home. */
    public Invocation(
            List<String> arguments,
            Path directory,
            Path home,
            boolean terminal,
            InputStream in,
            PrintStream out,
            PrintStream err,
            String access,
            Map<String, String> environment) {
        this(
                arguments,
                directory,
                home,
                terminal,
                in,
                out,
                err,
                access,
                environment,
                Principal.OWNER);
    }

    /** Creates an invocation whose files have owner-only permissions. */
    public Invocation(
            List<String> arguments,
            Path directory,
            Path home,
            boolean terminal,
            InputStream in,
            PrintStream out,
            PrintStream err) {
        this(arguments, directory, home, terminal, in, out, err, "", Map.of());
    }
}
