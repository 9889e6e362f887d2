package io.runink.slice.staging;

import io.runink.spi.engine.TaskRuntime;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StoredFile;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Stages files in an object store. The path {@code /lake/a} is the key {@code a} in {@code lake}.
 */
record BucketStaging(Storage storage) implements Staging {

    private static String name(Path file) {
        return file.toString().substring(1);
    }

    @Override
    public OutputStream create(Path file) throws IOException {
        StagedFile staged = storage.create(name(file));
        return new FilterOutputStream(staged) {
            private boolean closed;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                staged.write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                if (!closed) {
                    closed = true;
                    try (staged) {
                        staged.prepare();
                    }
                }
            }
        };
    }

    private StoredFile find(Path file) throws IOException {
        List<StoredFile> found = new ArrayList<>();
        storage.list(name(file), found::add);
        return found.stream()
                .filter(it -> it.name().equals(name(file)))
                .findFirst()
                .orElseThrow(
                        () -> new IOException("'" + name(file) + "' is not in the staging bucket"));
    }

    @Override
    public InputStream open(Path file) throws IOException {
        return storage.open(find(file));
    }

    @Override
    public byte[] read(Path file, long from, int length) throws IOException {
        return storage.read(
                new StoredFile(name(file), from + length, Instant.EPOCH, ""), from, length);
    }

    @Override
    public long size(Path file) throws IOException {
        return find(file).size();
    }

    @Override
    public void delete(Path file) throws IOException {
        storage.delete(name(file));
    }

    @Override
    public void clear(Path directory) throws IOException {
        storage.delete(name(directory) + "/");
    }

    @Override
    public String routed(String file) {
        return TaskRuntime.IN_BUCKET + file;
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
