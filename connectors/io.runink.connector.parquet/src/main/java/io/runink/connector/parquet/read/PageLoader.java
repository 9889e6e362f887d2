package io.runink.connector.parquet.read;

import io.runink.connector.parquet.file.ParquetError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicLong;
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

    /** The reader's own decoding takes as long as about three threads need for its pages. */
    private static final int HELPERS_MAX = 3;

    private final FileInput input;
    private final MetadataReader metadata;
    private final PageDecompressor decompressor = new PageDecompressor();
    private final long most;

    /** The buffers of a helper are not charged, so that the limit does not depend on the CPUs. */
    private final boolean helper;

    private final List<PageLoader> helpers = new ArrayList<>();
    private byte[] stored = new byte[0];
    private byte[] shared = new byte[0];
    private final AtomicLong used;

    PageLoader(FileInput input, String uri, long most) {
        this(input, new MetadataReader(input, uri), most, new AtomicLong(), false);
    }

    private PageLoader(
            FileInput input, MetadataReader metadata, long most, AtomicLong used, boolean helper) {
        this.input = input;
        this.metadata = metadata;
        this.used = used;
        this.helper = helper;
        this.most = most;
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
            helpers.add(new PageLoader(input, metadata, most, used, true));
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
        shared = fitting(shared, header.getUncompressed_page_size(), !helper);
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
        byte[] page = fitting(into, length, true);
        int count = size;
        if (codec != CompressionCodec.UNCOMPRESSED) {
            stored = fitting(stored, size, !helper);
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

    private byte[] fitting(byte[] array, int length, boolean charged) {
        long needed = (long) length + Long.BYTES;
        if (array.length >= needed) {
            return array;
        }
        if (charged || length > SHARED_CHUNK_MAX) {
            reserve(needed - array.length);
        }
        return new byte[(int) needed];
    }

    /** Charges memory to the budget; a negative amount returns it. */
    void reserve(long bytes) {
        if (used.addAndGet(bytes) > most) {
            throw ParquetError.TOO_LARGE.exception(
                    "the loaded pages exceed " + most + " bytes in total",
                    "raise the slice's memory, or 'page-bytes' if it is set, or write smaller row"
                            + " groups");
        }
    }
}
