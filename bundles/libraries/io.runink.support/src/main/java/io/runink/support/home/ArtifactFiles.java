package io.runink.support.home;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text files that a run's task has retained, which are stored with the run's output. */
public record ArtifactFiles(Path home, String run) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9._-]{0,63}");
    private static final String ENDING = ".artifact";

    /** An erasure does not search the first two fields of a line of output, so these are empty. */
    public static final String LINE_START = "\t\t";

    private Path directory() {
        return FileKind.LOGS.in(home).resolve("runs").resolve(run);
    }

    /** Returns the file of an artifact; empty if the name is invalid. */
    public Optional<Path> file(String name) {
        return Optional.of(name)
                .filter(NAME.asMatchPredicate())
                .map(it -> directory().resolve(it + ENDING));
    }

    /** Returns the sorted names. */
    public List<String> names() {
        return Stream.ofNullable(directory().toFile().list())
                .flatMap(Stream::of)
                .filter(it -> it.endsWith(ENDING))
                .map(it -> it.substring(0, it.length() - ENDING.length()))
                .sorted()
                .toList();
    }

    /** Returns all files. */
    public List<Path> files() {
        return names().stream().flatMap(it -> file(it).stream()).toList();
    }

    /** Returns the text of an artifact; empty if it does not exist. */
    public Optional<String> read(String name) throws IOException {
        Optional<Path> file = file(name).filter(Files::exists);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new String(Files.readAllBytes(file.get()), StandardCharsets.UTF_8)
                                .replaceAll("(?md)^" + LINE_START, ""));
    }
}
