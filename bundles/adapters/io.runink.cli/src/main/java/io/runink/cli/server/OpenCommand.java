package io.runink.cli.server;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.access.IdentityService;
import io.runink.service.access.IdentityService.ConsoleLink;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Opens the console, signed in as the owner of the home. */
@Command(
        name = "open",
        description = {
            "Open the web console in a browser, signed in as the owner of this home.",
            "",
            "The printed link works once, within one minute, and only on this machine. The server"
                    + " must have been started with --http."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi server start --http 127.0.0.1:7400", "  runi open"})
public final class OpenCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(names = "--print", description = "Only print the link.")
    boolean print;

    private final Session session;

    public OpenCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ConsoleLink response = session.need(IdentityService.class).ownerLink(session.caller());
        String link = response.link();
        boolean shown = !print && !session.console().json() && show(link);
        return session.answer(
                response,
                () -> {
                    if (shown) {
                        session.console().line("Opening the console in your browser.");
                        session.console().line("If it does not open, use this link:");
                    }
                    session.console().line(link);
                });
    }

    /** Starts a browser. It gets the link in a file, because process arguments are public. */
    private boolean show(String link) {
        Map<String, String> environment = session.environment();
        if (environment.getOrDefault("DISPLAY", "").isEmpty()
                && environment.getOrDefault("WAYLAND_DISPLAY", "").isEmpty()) {
            return false;
        }
        Path page = session.kernel().home().resolve("run/open.html");
        AtomicFile.write(
                page,
                page.toString(),
                "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=" + link + "\">\n");
        ProcessBuilder browser = new ProcessBuilder("xdg-open", page.toString());
        browser.environment().putAll(environment);
        browser.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        browser.redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            browser.start();
            return true;
        } catch (IOException e) {
            // No browser is installed; the link is printed anyway.
            return false;
        }
    }
}
