package io.runink.agent.output;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.PackedFiles;
import io.runink.posix.Ownership;
import io.runink.support.Sha256;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Unpacks the staged file of a partitioned sink. Each file is staged next to the packed one, so a
 * single rename moves it into its directory. The slice's output is not trusted: only directories of
 * the form {@code column=value} below the output's directory are accepted.
 */
public final class UnpackedFiles {

    /** A name that contains an equals sign cannot be {@code .} or {@code ..}. */
    private static final Pattern FOLDER = Pattern.compile("(?:[\\w.%-]{1,250}=[\\w.%-]{0,250}/)+");

    private static final int FILES_MAX = 1_000;

    private final Path staged;
    private final Path target;
    private final Map<Integer, File> files = new TreeMap<>();
    private final Map<String, Integer> numbers = new TreeMap<>();

    /** A file that is being unpacked. */
    private record File(Path staged, Path target, FileChannel channel, MessageDigest digest) {}

    private UnpackedFiles(Path staged, Path target) {
        this.staged = staged;
        this.target = target;
    }

    /**
     * Unpacks the files durably and removes the packed file.
     *
     * @param target the output path, which gives the parent directory and the name of each file
     * @param access the permissions of the files
     */
    public static List<RunRecord.Publication> of(Path staged, Path target, String access) {
        UnpackedFiles unpacked = new UnpackedFiles(staged, target);
        try {
            return unpacked.all(access);
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.OUTPUT.problem(
                            "the files of output '"
                                    + target
                                    + "' cannot be written to their directories",
                            "check the directory's permissions and free space"),
                    e);
        }
    }

    /** Returns the files unpacked from a staged file that are still staged. */
    static List<Path> beside(Path staged) {
        Path folder = staged.toAbsolutePath().getParent();
        if (folder == null || Files.notExists(folder)) {
            return List.of();
        }
        List<Path> found = new ArrayList<>();
        try (var all = Files.newDirectoryStream(folder, it -> cameOut(it, staged))) {
            all.forEach(found::add);
        } catch (IOException e) {
            // Harmless, like a file that cannot be removed: staged files are hidden.
            return List.of();
        }
        return List.copyOf(found);
    }

    private static boolean cameOut(Path file, Path staged) {
        return String.valueOf(file.getFileName()).startsWith(staged.getFileName() + ".");
    }

    private List<RunRecord.Publication> all(String access) throws IOException {
        try {
            try (InputStream packed =
                    new BufferedInputStream(
                            Files.newInputStream(staged, LinkOption.NOFOLLOW_LINKS))) {
                PackedFiles.read(
                        packed,
                        new PackedFiles.Taker() {
                            @Override
                            public void begin(int file, String folder) throws IOException {
                                UnpackedFiles.this.begin(file, folder);
                            }

                            @Override
                            public void add(int file, byte[] bytes, int length) throws IOException {
                                UnpackedFiles.this.add(file, bytes, length);
                            }
                        });
            }
            List<RunRecord.Publication> publications = new ArrayList<>();
            for (File file : files.values()) {
                file.channel().force(true);
                publications.add(
                        new RunRecord.Publication(
                                file.staged().toString(),
                                file.target().toString(),
                                HexFormat.of().formatHex(file.digest().digest()),
                                access));
            }
            Files.delete(staged);
            return publications;
        } finally {
            for (File file : files.values()) {
                file.channel().close();
            }
        }
    }

    private void begin(int number, String folder) throws IOException {
        if (!FOLDER.matcher(folder).matches()
                || files.containsKey(number)
                || files.size() == FILES_MAX) {
            throw new IOException("invalid file entry, or too many files");
        }
        Path part = staged.resolveSibling(staged.getFileName() + "." + number);
        FileChannel channel =
                FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        Ownership.inherit(part);
        files.put(number, new File(part, target(folder), channel, Sha256.create()));
    }

    /** Returns the target path. Files after the first in a directory are numbered. */
    private Path target(String folder) {
        int number = numbers.merge(folder, 1, Integer::sum);
        String name = String.valueOf(target.getFileName());
        int dot = name.lastIndexOf('.');
        String numbered =
                dot < 0
                        ? name + "-" + number
                        : name.substring(0, dot) + "-" + number + name.substring(dot);
        return target.resolveSibling(folder).resolve(number == 1 ? name : numbered);
    }

    private void add(int number, byte[] bytes, int length) throws IOException {
        File file = files.get(number);
        if (file == null) {
            throw new IOException("file content without a preceding file entry");
        }
        file.digest().update(bytes, 0, length);
        ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length);
        while (rest.hasRemaining()) {
            file.channel().write(rest);
        }
    }
}
