package io.runink.slice.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.error.RuninkException;
import io.runink.api.plan.ErasureWork;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StorageConnector;
import io.runink.spi.storage.StorageContext;
import io.runink.spi.storage.StorageError;
import io.runink.spi.storage.StoredFiles;
import io.runink.support.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Copies or edits the files of a dead-letter queue in a bucket; see {@link ErasureWork#QUEUE}. */
public record QueueSource(StorageConnector connector) implements Connector {

    /** A queue's lines can exceed the size limit of a row, so files are copied in chunks. */
    private static final int CHUNK_BYTES = 48 * 1024;

    private static final int BATCH_CHUNKS = 16;

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public Optional<SplitSource> splits(SourceContext context) throws IOException {
        StoredFiles files;
        try {
            files = (StoredFiles) connector.splits(context).orElseThrow();
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(StorageError.NO_FILE.code())) {
                return Optional.empty();
            }
            throw e;
        }
        Map<String, String> edits = new HashMap<>();
        for (String edit : context.options().getOrDefault(ErasureWork.QUEUE, List.of())) {
            String[] digestAndLine = edit.split(" ", 2);
            edits.put(digestAndLine[0], digestAndLine[1]);
        }
        if (edits.isEmpty()) {
            return Optional.of(new Copy(files, context.columns().header(List.of("row"))[0]));
        }
        try (files;
                Storage storage = connector.open(StorageContext.of(context))) {
            for (int file = 0; file < files.splits(); file++) {
                edit(storage, files, file, edits);
            }
        }
        return Optional.empty();
    }

    /** Returns no rows: the files were edited, or there are none. */
    @Override
    public SourceReader source(SourceContext context) {
        return new Chunks("", InputStream.nullInputStream(), 0, 0);
    }

    private static void edit(
            Storage storage, StoredFiles files, int file, Map<String, String> edits)
            throws IOException {
        try (BufferedReader lines = lines(files, file)) {
            if (lines.lines().map(QueueSource::digest).noneMatch(edits::containsKey)) {
                return;
            }
        }
        try (BufferedReader lines = lines(files, file);
                StagedFile copy = storage.create(files.name(file))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                copy.write((edits.getOrDefault(digest(line), line) + "\n").getBytes(UTF_8));
            }
            String _ = copy.prepare();
        }
    }

    private static BufferedReader lines(StoredFiles files, int file) {
        return new BufferedReader(new InputStreamReader(files.bytes(file), UTF_8));
    }

    private static String digest(String line) {
        return Sha256.hex(line.getBytes(UTF_8));
    }

    private record Copy(StoredFiles files, int column) implements SplitSource {
        @Override
        public int splits() {
            return files.splits();
        }

        @Override
        public SourceReader open(int split) {
            String path = files.name(split);
            return new Chunks(
                    path.substring(path.lastIndexOf('/') + 1),
                    files.bytes(split),
                    column,
                    split * StoredFiles.POSITIONS);
        }

        @Override
        public boolean reopens() {
            return false;
        }

        @Override
        public void close() throws IOException {
            files.close();
        }
    }

    /** Emits rows that consist of a file's name, a space, and its next bytes in Base64. */
    private static final class Chunks implements SourceReader {
        private final String name;
        private final InputStream input;
        private final int column;
        private long position;
        private long bytes;

        Chunks(String name, InputStream input, int column, long position) {
            this.name = name;
            this.input = input;
            this.column = column;
            this.position = position;
        }

        @Override
        public int batchRows() {
            return BATCH_CHUNKS;
        }

        @Override
        public boolean read(RowBatch batch) throws IOException {
            while (!batch.full()) {
                byte[] chunk = input.readNBytes(CHUNK_BYTES);
                if (chunk.length == 0) {
                    return false;
                }
                bytes += chunk.length;
                byte[] row =
                        (name + " " + Base64.getEncoder().encodeToString(chunk)).getBytes(UTF_8);
                batch.begin(++position);
                batch.setText(column, row, 0, row.length);
                batch.end();
            }
            return true;
        }

        @Override
        public long bytesRead() {
            return bytes;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
