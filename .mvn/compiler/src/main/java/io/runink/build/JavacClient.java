package io.runink.build;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerResult;

/** Starts a {@link JavacServer}, and sends it the compilations of any number of threads. */
final class JavacClient {

    private final Process server;

    /** The exit statuses of running compilations, by the name of their request file. */
    private final Map<String, CompletableFuture<Integer>> pending = new ConcurrentHashMap<>();

    JavacClient(List<String> command) throws IOException {
        server = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var replies =
                new BufferedReader(
                        new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
        Thread reader = new Thread(() -> replies.lines().forEach(this::receive), "javac-replies");
        reader.setDaemon(true);
        reader.start();
    }

    CompilerResult compile(String[] arguments) throws IOException {
        Path file = Files.createTempFile("javac", ".txt");
        try {
            Files.write(file, List.of(arguments));
            CompletableFuture<Integer> status = new CompletableFuture<>();
            pending.put(file.toString(), status);
            send(file);
            CompletableFuture.anyOf(status, server.onExit()).join();
            if (!status.isDone()) {
                throw new IOException("javac exited with status " + server.exitValue());
            }
            return result(status.join() == 0, Files.readString(file));
        } finally {
            Files.delete(file);
        }
    }

    private synchronized void send(Path file) throws IOException {
        server.getOutputStream().write((file + "\n").getBytes(StandardCharsets.UTF_8));
        server.getOutputStream().flush();
    }

    private void receive(String line) {
        if (line.startsWith(JavacServer.REPLY)) {
            String[] fields = line.substring(JavacServer.REPLY.length()).split(" ", 2);
            pending.remove(fields[1]).complete(Integer.valueOf(fields[0]));
        } else {
            // The JVM prints its own warnings on standard output.
            System.err.println(line);
        }
    }

    private static CompilerResult result(boolean success, String diagnostics) {
        List<CompilerMessage> messages = new ArrayList<>();
        if (!success) {
            messages.add(new CompilerMessage(diagnostics, CompilerMessage.Kind.ERROR));
        } else if (!diagnostics.isBlank()) {
            messages.add(new CompilerMessage(diagnostics, CompilerMessage.Kind.WARNING));
        }
        return new CompilerResult(success, messages);
    }
}
