package io.runink.cli.editor;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the language server for one editor session. */
@Command(
        name = "language-server",
        description = {
            "Run the language server, which checks scenario and contract files as you type.",
            "",
            "Editors start this command. It uses the Language Server Protocol on standard input"
                    + " and output."
        },
        footerHeading = "%nExample:%n",
        footer = "  runi language-server")
public final class LanguageServerCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    private final Session session;

    public LanguageServerCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        return new LanguageServer(
                        session.in(),
                        session.console()::message,
                        new FileCheck(session),
                        new Completions(session))
                .serve();
    }
}
