package io.runink.slice.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.plan.ErasureWork;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.storage.FilePattern;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StorageConnector;
import io.runink.spi.storage.StorageContext;
import io.runink.spi.storage.StoredFile;
import io.runink.support.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Copies or edits the files of a dead-letter queue in a bucket; see {@link ErasureWork#QUEUE}. Each
 * row of a copy consists of a file's name, a space, and its next bytes in Base64.
 */
public record QueueSource(StorageConnector connector) implements Connector {

    /** A queue's lines can exceed the size limit of a row, so files are copied in chunks. */
    private static final int CHUNK_BYTES = 48 * 1024;

    private static final int BATCH_CHUNKS = 16;

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public SourceReader source(SourceContext context) {
        StorageContext granted = StorageContext.of(context);
        return new QueueReader(
                connector.open(granted), FilePattern.of(granted.uri().name()), context);
    }

    private static final class QueueReader implements SourceReader {
        private final Storage storage;
        private final FilePattern pattern;
        private final int column;
        private final Map<String, String> edits = new HashMap<>();
        private final Queue<StoredFile> files =
                new PriorityQueue<>(Comparator.comparing(StoredFile::name));
        private boolean listed;
        private String name = "";
        private InputStream input = InputStream.nullInputStream();
        private long rows;
        private long bytes;

        QueueReader(Storage storage, FilePattern pattern, SourceContext context) {
            this.storage = storage;
            this.pattern = pattern;
            this.column = context.columns().header(List.of("row"))[0];
            for (String edit : context.options().getOrDefault(ErasureWork.QUEUE, List.of())) {
                String[] digestAndLine = edit.split(" ", 2);
                edits.put(digestAndLine[0], digestAndLine[1]);
            }
        }

        @Override
        public int batchRows() {
            return BATCH_CHUNKS;
        }

        @Override
        public boolean read(RowBatch batch) throws IOException {
            if (!listed) {
                list(batch);
                listed = true;
            }
            while (!batch.full()) {
                byte[] chunk = input.readNBytes(CHUNK_BYTES);
                bytes += chunk.length;
                if (chunk.length > 0) {
                    emit(batch, name + " " + Base64.getEncoder().encodeToString(chunk));
                } else if (files.isEmpty()) {
                    return false;
                } else if (edits.isEmpty()) {
                    open(files.remove());
                } else {
                    edit(files.remove());
                }
            }
            return true;
        }

        /** Unlike a source, this includes hidden directories, since a queue may be in one. */
        private void list(RowBatch batch) throws IOException {
            Predicate<String> names = pattern.names().asMatchPredicate();
            storage.list(
                    pattern.prefix(),
                    it -> {
                        if (it.size() > 0 && names.test(it.name())) {
                            files.add(it);
                        }
                    });
            if (storage.retainsVersions(pattern.prefix(), names)) {
                emit(batch, ErasureWork.VERSIONS);
            }
        }

        private void open(StoredFile file) throws IOException {
            input.close();
            input = storage.open(file);
            name = file.name().substring(file.name().lastIndexOf('/') + 1);
        }

        private void emit(RowBatch batch, String text) {
            byte[] row = text.getBytes(UTF_8);
            batch.begin(++rows);
            batch.setText(column, row, 0, row.length);
            batch.end();
        }

        private void edit(StoredFile file) throws IOException {
            try (BufferedReader lines = lines(file)) {
                if (lines.lines().map(QueueReader::digest).noneMatch(edits::containsKey)) {
                    return;
                }
            }
            try (BufferedReader lines = lines(file);
                    StagedFile copy = storage.create(file.name())) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    copy.write((edits.getOrDefault(digest(line), line) + "\n").getBytes(UTF_8));
                }
                String _ = copy.prepare();
            }
        }

        private BufferedReader lines(StoredFile file) {
            return new BufferedReader(new InputStreamReader(storage.open(file), UTF_8));
        }

        private static String digest(String line) {
            return Sha256.hex(line.getBytes(UTF_8));
        }

        @Override
        public long bytesRead() {
            return bytes;
        }

        @Override
        public void close() throws IOException {
            try (storage) {
                input.close();
            }
        }
    }
}
