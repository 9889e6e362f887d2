package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.kernel.console.Console;
import io.runink.kernel.home.Home;
import io.runink.kernel.ipc.KernelClient;
import io.runink.kernel.ipc.Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends a command to a running server as {@code bin/runi} does, but without a process. */
final class SocketClient {

    private SocketClient() {}

    static Runi.Result execute(Runi runi, List<String> arguments, String input) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putAll(runi.environment());
        Request request =
                new Request(
                        Request.Kind.COMMAND,
                        arguments,
                        runi.folder(),
                        false,
                        false,
                        "rw-r--r--",
                        environment,
                        runi.installation().toString());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console =
                new Console(
                        new ByteArrayInputStream(input.getBytes(UTF_8)),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        false,
                        false);
        int exit =
                new KernelClient(new Home(runi.home()))
                        .execute(request, console)
                        .orElseThrow(() -> new AssertionError("no server took " + arguments));
        return new Runi.Result(exit, out.toString(UTF_8), err.toString(UTF_8));
    }
}
