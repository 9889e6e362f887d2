package io.runink.cli.plan;

import io.runink.api.herd.EnvironmentFile;
import io.runink.cli.command.Session;
import io.runink.cli.remote.RemoteCommand;
import io.runink.json.Json;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that compile a project and send it to the server of its environment. */
public final class ProjectOptions {

    /** The name under which a remote server receives the bundle. */
    public static final String FILE = "project.json";

    private static final int GIT_SECONDS = 5;

    /** Only for the help text: the option is removed before the arguments are parsed. */
    @Option(
            names = "--env",
            paramLabel = "NAME",
            description = "Use environments/NAME.toml, which specifies the server and herd.")
    String environment = "";

    @Option(
            names = "--accept",
            split = ",",
            paramLabel = "ID",
            description = "Proceed despite the findings with these IDs. Repeatable.")
    List<String> accepted = new ArrayList<>();

    public List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Returns the selected environment, which a project requires. */
    public static EnvironmentFile environment(Session session) {
        return session.selected()
                .orElseThrow(() ->
                        ChangeError.NO_ENVIRONMENT.exception(
                                session.workspace().local()
                                        ? "no environment is selected"
                                        : "a server cannot compile the workspace of a client",
                                "specify --env NAME for environments/NAME.toml, and set 'server'"
                                        + " in that file if it is remote"));
    }

    /** Compiles the workspace. */
    public ProjectBundle compile(Session session, EnvironmentFile file) {
        String commit = commit(session.workspace().root());
        return session.need(PlanService.class)
                .compile(session.caller(), new PlanService.ProjectRequest(file, commit, accepted));
    }

    /**
     * Executes a command on the environment's server.
     *
     * @param words a command that prints JSON, and refers to the bundle as {@link #FILE}
     * @return the response; empty if the environment is in the local home
     */
    public static <T> Optional<T> remote(
            Session session,
            EnvironmentFile file,
            List<String> words,
            @Nullable ProjectBundle bundle,
            Class<T> response) {
        RemoteCommand.Sent sent =
                bundle == null ? null : new RemoteCommand.Sent(FILE, Json.bytes(bundle));
        return RemoteCommand.call(session, file.server(), words, sent, response);
    }

    /** Returns the commit ID, with '-dirty' if tracked files differ from it; empty without Git. */
    private static String commit(Path workspace) {
        try {
            Process git =
                    new ProcessBuilder(
                                    "git",
                                    "describe",
                                    "--always",
                                    "--dirty",
                                    "--abbrev=64",
                                    "--exclude=*")
                            .directory(workspace.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try (InputStream out = git.getInputStream()) {
                return git.waitFor(GIT_SECONDS, TimeUnit.SECONDS) && git.exitValue() == 0
                        ? new String(out.readAllBytes(), StandardCharsets.UTF_8).strip()
                        : "";
            } finally {
                git.destroy();
            }
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
