package io.runink.slice.staging;

import io.runink.spi.engine.StagingFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Stages files in a shared directory. */
public enum DirectoryStaging implements Staging {
    SHARED;

    @Override
    public OutputStream create(Path file) throws IOException {
        return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    }

    @Override
    public InputStream open(Path file) throws IOException {
        return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public byte[] read(Path file, long from, int length) throws IOException {
        byte[] bytes = new byte[length];
        try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
            input.seek(from);
            input.readFully(bytes);
        }
        return bytes;
    }

    @Override
    public long size(Path file) throws IOException {
        return Files.size(file);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.delete(file);
    }

    @Override
    public void clear(Path directory) throws IOException {
        new StagingFolder(directory.resolveSibling("")).remove(directory.getFileName().toString());
    }

    @Override
    public String routed(String file) {
        return file;
    }

    @Override
    public Path within(Path directory, String name) throws IOException {
        Path file = Staging.super.within(directory, name);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("a task referred to a file that does not belong to this run");
        }
        return file;
    }

    @Override
    public void close() {}
}
