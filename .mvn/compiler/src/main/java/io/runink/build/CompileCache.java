package io.runink.build;

import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reuses the classes of a successful compilation that had identical inputs: the JDK, the options,
 * and the content of every file or directory that an argument names. Locations are not part of the
 * key, so a new clone finds the entries of another. Not thread-safe.
 */
public final class CompileCache {
    private static final Duration RETENTION = Duration.ofDays(7);

    private final Path folder;

    /** The digests of jars by path, size and time, because most compilations share them. */
    private final Map<String, String> jars = new HashMap<>();

    /** Opens a cache, and removes the entries that have not been used recently. */
    public CompileCache(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        for (Path entry : files(folder)) {
            long age = System.currentTimeMillis() - entry.toFile().lastModified();
            if (entry.getFileName().toString().startsWith("classes-")
                    && age > RETENTION.toMillis()) {
                Files.deleteIfExists(entry);
            }
        }
    }

    /** Restores the output directory, or else runs the compiler. Returns its exit status. */
    public int compile(List<String> arguments, IntSupplier compiler) throws IOException {
        Instant started = Instant.now();
        Path output = Path.of(arguments.get(arguments.indexOf("-d") + 1));
        Path entry = folder.resolve("classes-" + key(arguments) + ".zip");
        if (entry.toFile().setLastModified(System.currentTimeMillis())) {
            try (FileSystem zip = FileSystems.newFileSystem(entry, (ClassLoader) null)) {
                copy(zip.getPath("/"), output);
            }
            return 0;
        }
        int status = compiler.getAsInt();
        if (status == 0 && arguments.stream().noneMatch(it -> editedSince(it, started))) {
            store(output, entry);
        }
        return status;
    }

    private static boolean editedSince(String argument, Instant time) {
        return argument.endsWith(".java")
                && new File(argument).lastModified() > time.toEpochMilli();
    }

    private void store(Path output, Path entry) throws IOException {
        Path partial = folder.resolve("classes-" + UUID.randomUUID() + ".partial");
        try (FileSystem zip =
                FileSystems.newFileSystem(
                        URI.create("jar:" + partial.toUri()), Map.of("create", "true"))) {
            copy(output, zip.getPath("/"));
        }
        Files.move(partial, entry, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Path target = to.resolve(from.relativize(file).toString());
            if (target.toString().endsWith(".class")) {
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(file));
            }
        }
    }

    private String key(List<String> arguments) throws IOException {
        List<String> inputs = new ArrayList<>(List.of(Runtime.version().toString()));
        // Maven lists the sources in an order that depends on their location.
        Set<String> sources = new TreeSet<>();
        for (String argument : arguments) {
            for (String part : argument.split(File.pathSeparator, -1)) {
                String input = new File(part).isAbsolute() ? content(Path.of(part)) : part;
                (part.endsWith(".java") ? sources : inputs).add(input);
            }
        }
        inputs.addAll(sources);
        return digest(String.join("\n", inputs).getBytes(StandardCharsets.UTF_8));
    }

    private String content(Path path) throws IOException {
        StringBuilder content = new StringBuilder(String.valueOf(path.getFileName()));
        for (Path file : files(path)) {
            content.append(' ').append(path.relativize(file)).append(' ').append(digest(file));
        }
        return content.toString();
    }

    private String digest(Path file) throws IOException {
        if (!file.toString().endsWith(".jar")) {
            return digest(Files.readAllBytes(file));
        }
        String state = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
        if (!jars.containsKey(state)) {
            jars.put(state, digest(Files.readAllBytes(file)));
        }
        return jars.get(state);
    }

    private static String digest(byte[] bytes) {
        try {
            return new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(bytes))
                    .toString(16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<Path> files(Path root) throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile).sorted().collect(Collectors.toList());
        }
    }
}
