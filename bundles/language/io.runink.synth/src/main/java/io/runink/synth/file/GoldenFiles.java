package io.runink.synth.file;

import io.runink.api.synth.Golden;
import io.runink.json.Json;
import io.runink.posix.Ownership;
import io.runink.synth.error.SynthError;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Writes a golden file and its labels, and publishes both or neither by renaming them into place.
 * Existing files are untouched until then.
 */
public final class GoldenFiles implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path golden;
    private final Path labels;
    private final Path goldenPart;
    private final Path labelsPart;
    private final OutputStream goldenOut;
    private final OutputStream labelsOut;

    private GoldenFiles(Path golden, Path labels) throws IOException {
        this.golden = golden;
        this.labels = labels;
        String tick = "." + UUID.randomUUID();
        this.goldenPart = golden.resolveSibling("." + golden.getFileName() + tick + ".part");
        this.labelsPart = labels.resolveSibling("." + labels.getFileName() + tick + ".part");
        this.goldenOut = open(goldenPart);
        try {
            this.labelsOut = open(labelsPart);
        } catch (IOException e) {
            goldenOut.close();
            Files.deleteIfExists(goldenPart);
            throw e;
        }
    }

    public static GoldenFiles create(Golden target) {
        Path golden = target.file();
        Path labels = target.labels();
        try {
            Path parent = golden.getParent();
            if (parent != null) {
                Ownership.createDirectories(parent);
            }
            if (Files.isDirectory(golden) || Files.isDirectory(labels)) {
                throw new FileSystemException(
                        golden.toString(), null, "a directory with that name exists");
            }
            return new GoldenFiles(golden, labels);
        } catch (IOException e) {
            throw SynthError.NOT_CREATED.exception(
                    "'" + golden + "' cannot be created (" + reason(e) + ")",
                    "specify a file in a writable directory");
        }
    }

    private static OutputStream open(Path path) throws IOException {
        OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW);
        Ownership.inherit(path);
        return new BufferedOutputStream(out, BUFFER_BYTES);
    }

    /** Appends to the data file. */
    public void golden(byte[] bytes) throws IOException {
        goldenOut.write(bytes);
    }

    /** Appends a label. */
    public void label(Golden.Label label) throws IOException {
        labelsOut.write(Json.bytes(label));
        labelsOut.write('\n');
    }

    /** Moves both files into place. */
    public void publish() throws IOException {
        goldenOut.close();
        labelsOut.close();
        Path kept = golden.resolveSibling(goldenPart.getFileName() + ".old");
        boolean replaces = Files.exists(golden);
        if (replaces) {
            Files.move(golden, kept, StandardCopyOption.ATOMIC_MOVE);
        }
        try {
            Files.move(goldenPart, golden, StandardCopyOption.ATOMIC_MOVE);
            Files.move(labelsPart, labels, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(golden);
            if (replaces) {
                Files.move(kept, golden, StandardCopyOption.ATOMIC_MOVE);
            }
            throw e;
        }
        Files.deleteIfExists(kept);
    }

    /** Deletes any unpublished files. */
    @Override
    public void close() {
        for (OutputStream out : List.of(goldenOut, labelsOut)) {
            try {
                out.close();
            } catch (IOException _) {
                // The failure was already reported by the write.
            }
        }
        for (Path part : List.of(goldenPart, labelsPart)) {
            try {
                Files.deleteIfExists(part);
            } catch (IOException _) {
                // Ignore this, so that it does not hide an earlier failure.
            }
        }
    }

    /** Returns the system's reason for a failure without the path, which the caller reports. */
    public static String reason(IOException e) {
        if (e instanceof FileSystemException system && system.getReason() != null) {
            return system.getReason();
        }
        String name = e.getClass().getSimpleName().replaceAll("Exception$", "");
        String words = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        return e instanceof FileSystemException || e.getMessage() == null ? words : e.getMessage();
    }
}
