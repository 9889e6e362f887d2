package io.runink.cli.remote;

import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The servers that the user has signed in to.
 *
 * @param current the name of the active context; empty for none
 * @param servers the contexts by name
 */
record Contexts(String current, SortedMap<String, Context> servers) {

    /**
     * A session with a server.
     *
     * @param url the console URL, with a trailing slash
     * @param user the signed-in user
     * @param ends the expiry time of the session
     * @param session the session secret, which authenticates its bearer as that user
     * @param ca a PEM file of trusted certificates; empty for the JDK's trust store
     */
    record Context(String url, String user, Instant ends, String session, String ca) {}

    Contexts {
        servers = new TreeMap<>(servers);
    }

    /** Returns the contexts file in the caller's configuration directory. */
    static Path file(Map<String, String> environment) {
        String configuration = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        Path folder = configuration.isEmpty() ? Path.of(home, ".config") : Path.of(configuration);
        return folder.resolve("runink").resolve("contexts.json");
    }

    static Contexts read(Path file) {
        if (Files.notExists(file)) {
            return new Contexts("", new TreeMap<>());
        }
        try {
            return Json.read(Files.readAllBytes(file), Contexts.class);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        } catch (IllegalArgumentException e) {
            throw ServiceError.CONTEXT_UNKNOWN.exception(
                    "'" + file + "' is not a valid context file", "remove it, and sign in again");
        }
    }

    /** Replaces the file. It is readable only by its owner from the time it is created. */
    void write(Path file) {

        try {
            Path folder =
                    Files.createDirectories(
                            file.resolveSibling(""), permissions(file, "rwx------"));
            Path part =
                    Files.createTempFile(
                            folder, "contexts", ".new", permissions(file, "rw-------"));
            AtomicFiles.replace(file, part, it -> Files.write(it, Json.bytes(this)));
        } catch (IOException e) {

            throw AtomicFile.unwritable(file.toString(), e);
        }
    }

    /** On Windows, files inherit the access control list of the user's profile instead. */
    private static FileAttribute<?>[] permissions(Path file, String mode) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
                }
                : new FileAttribute<?>[0];
    }

    /** Returns a copy with the server added and made current. */
    Contexts with(String name, Context server) {
        SortedMap<String, Context> all = new TreeMap<>(servers);
        all.put(name, server);
        return new Contexts(name, all);
    }

    Contexts without(String name) {
        SortedMap<String, Context> all = new TreeMap<>(servers);
        all.remove(name);
        return new Contexts(current.equals(name) ? "" : current, all);
    }

    /** Returns a context by name or URL. A URL may also specify a server without a session. */
    Context named(String nameOrUrl) {
        Context known = servers.get(nameOrUrl);
        if (known != null) {
            return known;
        }
        if (!nameOrUrl.contains("://")) {
            return server(nameOrUrl);
        }
        String url = nameOrUrl.endsWith("/") ? nameOrUrl : nameOrUrl + "/";
        return servers.values().stream()
                .filter(it -> it.url().equals(url))
                .findFirst()
                .orElseGet(() -> new Context(url, "", Instant.EPOCH, "", ""));
    }

    Context server(String name) {
        Context found = servers.get(name);
        if (found == null) {
            throw ServiceError.CONTEXT_UNKNOWN.exception(
                    "you are not signed in to server '%s', expected one of %s"
                            .formatted(name, servers.keySet()),
                    "sign in with 'runi login URL'");
        }
        return found;
    }
}
