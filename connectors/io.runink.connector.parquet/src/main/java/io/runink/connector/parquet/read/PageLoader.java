package io.runink.connector.parquet.read;

import io.runink.connector.parquet.file.ParquetError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinTask;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.PageHeader;

/** Reads, verifies and decompresses pages, within a memory budget that all columns share. */
final class PageLoader {

    /** Smaller column chunks take less time to load than to hand to another thread. */
    static final int SHARED_CHUNK_MIN = 32 << 10;

    /** This limits each of a helper's two buffers. DuckDB's chunks of numbers have up to 1 MB. */
    static final int SHARED_CHUNK_MAX = 2 << 20;

    /**
     * One for every 64 MiB of heap, because their buffers are not charged. More than three would
     * only wait for the reader's own decoding.
     */
    private static final int HELPERS_MAX = Math.clamp(Runtime.getRuntime().maxMemory() >> 26, 0, 3);

    private final FileInput input;
    private final MetadataReader metadata;
    private final PageDecompressor decompressor = new PageDecompressor();
    private final Budget budget;
    private final List<PageLoader> helpers = new ArrayList<>();
    private byte[] stored = new byte[0];
    private byte[] shared = new byte[0];

    PageLoader(FileInput input, String uri, long most) {
        this(input, new MetadataReader(input, uri), new Budget(most));
    }

    private PageLoader(FileInput input, MetadataReader metadata, Budget budget) {
        this.input = input;
        this.metadata = metadata;
        this.budget = budget;
    }

    /** Returns the size of the file. */
    long size() {
        return input.size();
    }

    /** Reads the page header at {@code position}, which must not extend past {@code end}. */
    MetadataReader.Found header(long position, long end) throws IOException {
        return metadata.header(position, end);
    }

    /** Loads the first pages of the column chunks of a local file, on all of the slice's CPUs. */
    void preload(List<ColumnChunkReader> readers) {
        Queue<ColumnChunkReader> waiting = new ConcurrentLinkedQueue<>();
        readers.stream().filter(ColumnChunkReader::preloadable).forEach(waiting::add);
        int count =
                Math.min(
                        HELPERS_MAX,
                        Math.min(waiting.size(), Runtime.getRuntime().availableProcessors()) - 1);
        if (count < 1 || !(input instanceof FileInput.Channel)) {
            return;
        }
        while (helpers.size() < count) {
            helpers.add(new PageLoader(input, metadata, budget));
        }
        ForkJoinTask.invokeAll(
                Stream.concat(Stream.of(this), helpers.stream().limit(count))
                        .map(it -> ForkJoinTask.adapt(() -> it.drain(waiting)))
                        .toList());
    }

    private void drain(Queue<ColumnChunkReader> waiting) {
        for (ColumnChunkReader it = waiting.poll(); it != null; it = waiting.poll()) {
            it.preload(this);
        }
    }

    /** Reads a page that is valid until the next call of this method. */
    PageInput readBriefly(CompressionCodec codec, PageHeader header, long position)
            throws IOException {
        shared = fitting(shared, header.getUncompressed_page_size(), budget::dictionary);
        shared = read(codec, header, position, 0, shared);
        return new PageInput(shared, 0, header.getUncompressed_page_size());
    }

    /**
     * Reads and decompresses a page.
     *
     * @param position the offset of the page's body, which must be within the file
     * @param plain the number of leading bytes that are never compressed
     * @param into an array to reuse
     * @return an array that contains the page and eight bytes of padding
     */
    byte[] read(CompressionCodec codec, PageHeader header, long position, int plain, byte[] into)
            throws IOException {
        int size = header.getCompressed_page_size();
        int length = header.getUncompressed_page_size();
        byte[] page = fitting(into, length, it -> reserve(it - into.length));
        int count = size;
        if (codec != CompressionCodec.UNCOMPRESSED) {
            stored = fitting(stored, size, budget::compressed);
            load(header, position, stored);
            System.arraycopy(stored, 0, page, 0, plain);
            count = plain;
            if (length > plain) {
                count += decompressor.decompress(codec, stored, plain, size, page, length);
            }
        } else if (size == length) {
            load(header, position, page);
        }
        if (count != length) {
            throw new CorruptFileException("a page of " + count + " bytes claims " + length);
        }
        return page;
    }

    private void load(PageHeader header, long position, byte[] into) throws IOException {
        input.read(position, into, header.getCompressed_page_size());
        if (header.isSetCrc()) {
            CRC32 crc = new CRC32();
            crc.update(into, 0, header.getCompressed_page_size());
            if ((int) crc.getValue() != header.getCrc()) {
                throw new CorruptFileException("a page does not match its checksum");
            }
        }
    }

    private static byte[] fitting(byte[] array, int length, LongConsumer charge) {
        long needed = (long) length + Long.BYTES;
        if (array.length >= needed) {
            return array;
        }
        charge.accept(needed);
        return new byte[(int) needed];
    }

    /** Charges memory to the budget; a negative amount returns it. */
    void reserve(long bytes) {
        budget.reserve(bytes);
    }

    /** Only the largest buffer of each kind counts, so the limit does not depend on the threads. */
    private static final class Budget {
        private final long most;
        private long used;
        private long compressed;
        private long dictionary;

        Budget(long most) {
            this.most = most;
        }

        synchronized void compressed(long bytes) {
            reserve(Math.max(0, bytes - compressed));
            compressed = Math.max(compressed, bytes);
        }

        synchronized void dictionary(long bytes) {
            reserve(Math.max(0, bytes - dictionary));
            dictionary = Math.max(dictionary, bytes);
        }

        synchronized void reserve(long bytes) {
            if (used + bytes > most) {
                throw ParquetError.TOO_LARGE.exception(
                        "the loaded pages exceed " + most + " bytes in total",
                        "raise the slice's memory, or 'page-bytes' if it is set, or write smaller"
                                + " row groups");
            }
            used += bytes;
        }
    }
}
