package io.runink.cli.command;

import io.runink.api.access.Principal;
import io.runink.api.command.KernelInfo;
import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.console.Console;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.Workspace;
import io.runink.service.herd.HerdService;
import io.runink.servicekit.Services;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one command.
 *
 * @param who the principal on whose behalf it runs
 * @param in its standard input
 * @param access see {@link Caller#access}
 * @param environment the caller's environment variables
 * @param herd the herd of the selected environment; empty for none
 * @param file the selected environment; null for none, and on a remote server
 */
public record Session(
        Services services,
        Console console,
        Folders folders,
        Principal who,
        InputStream in,
        String access,
        Map<String, String> environment,
        String herd,
        @Nullable EnvironmentFile file) {

    /** Creates a session without an environment. */
    public Session(
            Services services,
            Console console,
            Folders folders,
            Principal who,
            InputStream in,
            String access,
            Map<String, String> environment) {
        this(services, console, folders, who, in, access, environment, "", null);
    }

    /** Returns the environment that {@code --env}, {@code RUNI_ENV} or the default selects. */
    public Optional<EnvironmentFile> selected() {
        return Optional.ofNullable(file);
    }

    /** Returns a session in the herd of an environment. */
    public Session in(String otherHerd, @Nullable EnvironmentFile other) {
        return new Session(
                services, console, folders, who, in, access, environment, otherHerd, other);
    }

    /** Returns the first argument of service methods. Progress and warnings go to the console. */
    public Caller caller() {
        return new Caller(who, workspace(), access, console, herd);
    }

    /** Returns the option with which a suggested command selects this environment, if any. */
    public String environmentOption() {
        String name = file == null ? "" : file.name();
        if (file == null && !herd.isEmpty()) {
            // A server receives only the herd of the client's environment.
            name =
                    need(HerdService.class).list(caller(), PageRequest.ALL).details().stream()
                            .filter(it -> it.herd().name().equals(herd))
                            .map(HerdService.HerdDetail::environment)
                            .findFirst()
                            .orElse("");
        }
        return name.isEmpty() ? "" : " --env " + name;
    }

    /** Returns the arguments with which a suggested command selects a deployment. */
    public String address(String deployment, String itsHerd) {
        String option = environmentOption();
        return deployment
                + option
                + (!option.isEmpty() && itsHerd.equals(herd) ? "" : " --herd " + itsHerd);
    }

    /** Prints the response of a successful command, and returns its exit status. */
    public int answer(Object document, Runnable text) {
        console.answer(document, text);
        return 0;
    }

    /** Prints a response whose text is one line. */
    public int answer(Object document, String line) {
        return answer(document, () -> console.line(line));
    }

    public KernelInfo kernel() {
        return services.kernel();
    }

    public Workspace workspace() {
        return folders.location();
    }

    /** See {@link Services#need}. */
    public <T> T need(Class<T> type) {
        return services.need(type);
    }

    public Session as(Principal other) {
        return new Session(services, console, folders, other, in, access, environment, herd, file);
    }

    /** Returns a session that prints to another console. */
    public Session with(Console other) {
        return new Session(services, other, folders, who, in, access, environment, herd, file);
    }

    /** Returns a session for a nested command in another directory; see {@link Workspace#at}. */
    public Session at(Path folder) {
        return new Session(
                services,
                console.diagnostics(),
                folders.at(folder),
                who,
                in,
                access,
                environment,
                herd,
                file);
    }
}
