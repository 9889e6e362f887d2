package io.runink.retention;

import io.runink.api.error.RuninkException;
import io.runink.retention.RetentionLimits.Stored;
import io.runink.retention.catalog.RetentionError;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files in a home that accumulate with each run. */
final class HomeFiles {

    private static final Logger LOG = LoggerFactory.getLogger(HomeFiles.class);

    private final Path home;

    HomeFiles(Path home) {
        this.home = home;
    }

    Path folder(RetainedDirectory kind) {
        return home.resolve(kind.folder());
    }

    Path path(RetainedDirectory kind, Stored file) {
        return folder(kind).resolve(file.name());
    }

    List<Stored> list(RetainedDirectory kind) {
        List<Stored> files = new ArrayList<>();
        visit(kind, files::add);
        return files;
    }

    /** Passes on the files one at a time, because there can be millions. */
    void visit(RetainedDirectory kind, Consumer<Stored> each) {
        visit(folder(kind), "", each);
        if (kind == RetainedDirectory.LINEAGE) {
            visit(folder(kind).resolve(PartFile.DIRECTORY), PartFile.DIRECTORY, each);
        }
        if (kind == RetainedDirectory.LOGS) {
            runOutputs().forEach(it -> visit(it, "runs/" + it.getFileName() + "/", each));
        }
    }

    /** Returns the directories with the output of one run each. */
    private List<Path> runOutputs() {
        File[] runs = FileKind.LOGS.in(home).resolve("runs").toFile().listFiles();
        return Stream.ofNullable(runs)
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(it -> Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private static void visit(Path directory, String prefix, Consumer<Stored> each) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path file : entries) {
                stored(file, prefix, each);
            }
        } catch (NoSuchFileException e) {
            // No file of this kind has been written yet.
        } catch (DirectoryIteratorException | IOException e) {
            throw new RuninkException(
                    RetentionError.NOT_READ.problem(
                            "directory '" + directory + "' cannot be read: " + e,
                            "check that the home's owner can read it"),
                    e);
        }
    }

    private static void stored(Path file, String prefix, Consumer<Stored> each) throws IOException {
        try {
            BasicFileAttributes about =
                    Files.readAttributes(
                            file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (about.isRegularFile()) {
                each.accept(
                        new Stored(
                                prefix + file.getFileName(),
                                about.size(),
                                about.lastModifiedTime().toInstant()));
            }
        } catch (NoSuchFileException e) {
            // The file was moved or deleted while the directory was being read.
        }
    }

    /** Deletes files and returns their number. Stops if interrupted. */
    int delete(RetainedDirectory kind, List<Stored> files) {
        int deleted = 0;
        try {
            for (Stored file : files) {
                if (Thread.currentThread().isInterrupted()) {
                    break;
                }
                Path path = path(kind, file);
                // A run may have started to use the file since the directory was read.
                if (Files.getLastModifiedTime(path).toInstant().equals(file.changed())
                        && Files.deleteIfExists(path)) {
                    deleted++;
                    if (kind == RetainedDirectory.LOGS
                            && folder(kind).relativize(path).getNameCount() > 1) {
                        // This fails until the last file of the run has been deleted.
                        boolean _ = path.resolveSibling("").toFile().delete();
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("cleanup of '{}' failed and will be retried: {}", folder(kind), e);
        }
        return deleted;
    }
}
