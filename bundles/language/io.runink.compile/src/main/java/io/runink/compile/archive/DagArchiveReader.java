package io.runink.compile.archive;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads the jar of a compiled DAG and verifies each entry against the digest recorded at compile
 * time. This detects corruption and edits but not forgery, because anyone who can write the jar can
 * also write its digests.
 */
public final class DagArchiveReader {

    /** Maximum size in bytes of both the file and its unpacked contents. */
    static final long SIZE_MAX = 64L * 1024 * 1024;

    /** Maximum number of entries, well above the classes and sources of a contract file. */
    static final int ENTRIES_MAX = 10_000;

    /** The part of {@code dag.json} that is common to all format versions. */
    private record Header(int format) {}

    private final String file;

    /**
     * Creates a reader.
     *
     * @param file the jar name for messages, as the user specified it
     */
    public DagArchiveReader(String file) {
        this.file = file;
    }

    public Outcome<DagArchive> open(Path jar) {
        try {
            return Outcome.done(read(jar));
        } catch (RuninkException e) {
            return Outcome.refused(e.problems());
        } catch (ZipException e) {
            return Outcome.refused(noDag("is not a jar").problems());
        } catch (IOException e) {
            return Outcome.refused(unreadable("cannot be read").problems());
        }
    }

    private DagArchive read(Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            throw unreadable(Files.exists(jar) ? "is not a file" : "does not exist");
        }
        if (Files.size(jar) > SIZE_MAX) {
            throw refusal(
                    DagError.TOO_LARGE,
                    "the file is larger than " + SIZE_MAX + " bytes",
                    "specify a file created by 'runi compile'");
        }
        byte[] bytes = Files.readAllBytes(jar);
        SortedMap<String, byte[]> entries = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile(), StandardCharsets.UTF_8)) {
            long total = 0;
            for (ZipEntry entry : zip.stream().toList()) {
                checkName(entry, entries);
                try (InputStream in = zip.getInputStream(entry)) {
                    byte[] content = in.readNBytes((int) (SIZE_MAX - total) + 1);
                    total += content.length;
                    entries.put(entry.getName(), content);
                }
                if (entries.size() > ENTRIES_MAX || total > SIZE_MAX) {
                    throw refusal(
                            DagError.TOO_LARGE,
                            "the file contains more than "
                                    + ENTRIES_MAX
                                    + " entries or "
                                    + SIZE_MAX
                                    + " bytes",
                            "specify a file created by 'runi compile'");
                }
            }
        }
        byte[] json = entries.get(DagArchive.DAG_JSON);
        if (json == null) {
            throw noDag("does not contain " + DagArchive.DAG_JSON);
        }
        verify(entries);
        return new DagArchive(dag(json), "sha256:" + DagArchiveWriter.sha256(bytes), jar);
    }

    /** Rejects duplicate names and names that would escape the extraction directory. */
    private void checkName(ZipEntry entry, Map<String, byte[]> entries) {
        String name = entry.getName();
        boolean leaves =
                name.startsWith("/")
                        || name.indexOf('\\') >= 0
                        || name.indexOf('\0') >= 0
                        || List.of(name.split("/", -1)).contains("..");
        if (leaves || entry.isDirectory() || entries.containsKey(name)) {
            throw refusal(
                    DagError.ENTRY_NAME,
                    "entry '"
                            + name
                            + "' "
                            + (entries.containsKey(name)
                                    ? "appears twice"
                                    : "has a name that is not allowed in a DAG"),
                    "recompile the scenario");
        }
    }

    private void verify(SortedMap<String, byte[]> entries) {
        byte[] json = entries.remove(DagArchiveWriter.DIGESTS);
        if (json == null) {
            throw noDag("does not contain " + DagArchiveWriter.DIGESTS);
        }
        SortedMap<String, String> stated;
        try {
            stated = parse(json, DagArchiveWriter.Digests.class).sha256();
        } catch (IllegalArgumentException e) {
            throw broken(DagArchiveWriter.DIGESTS + " cannot be read");
        }
        SortedMap<String, String> found = new TreeMap<>();
        entries.forEach((name, bytes) -> found.put(name, DagArchiveWriter.sha256(bytes)));
        if (!found.equals(stated)) {
            SortedSet<String> names = new TreeSet<>(found.keySet());
            names.addAll(stated.keySet());
            String name =
                    names.stream()
                            .filter(it -> !Objects.equals(found.get(it), stated.get(it)))
                            .findFirst()
                            .orElse("");
            throw refusal(
                    DagError.DIGEST,
                    "entry '" + name + "' has changed since compilation",
                    "recompile the scenario instead of editing the DAG");
        }
    }

    private Dag dag(byte[] json) {
        int format;
        try {
            format = parse(json, Header.class).format();
        } catch (IllegalArgumentException e) {
            throw broken(DagArchive.DAG_JSON + " cannot be read");
        }
        if (format < Dag.FORMAT || format > Dag.REFERENCES) {
            throw refusal(
                    DagError.FORMAT,
                    "the DAG has format " + format + ", expected " + Dag.FORMAT,
                    "recompile the scenario with this version of runi");
        }
        try {
            Dag dag = parse(json, Dag.class);
            DagIntegrity.fault(dag)
                    .ifPresent(fault -> {
                        throw broken("the DAG " + fault);
                    });
            return dag;
        } catch (IllegalArgumentException e) {
            throw broken(DagArchive.DAG_JSON + " cannot be read");
        }
    }

    /** Parses JSON and rejects {@code null}, which is valid JSON but not an object. */
    private static <T> T parse(byte[] json, Class<T> type) {
        return Optional.ofNullable(Json.read(json, type))
                .orElseThrow(() -> new IllegalArgumentException("null"));
    }

    private RuninkException unreadable(String why) {
        return refusal(
                DagError.UNREADABLE,
                "'" + file + "' " + why + ", expected a DAG",
                "correct --dag, or create the file with 'runi compile --out FILE'");
    }

    private RuninkException noDag(String why) {
        return refusal(
                DagError.NO_DAG,
                "the file " + why + ", expected a DAG",
                "specify a file created by 'runi compile'");
    }

    private RuninkException broken(String what) {
        return refusal(DagError.BROKEN, what, "recompile the scenario");
    }

    private RuninkException refusal(ErrorCode code, String message, String remedy) {
        return new RuninkException(code.at(Location.of(file), message, remedy));
    }
}
