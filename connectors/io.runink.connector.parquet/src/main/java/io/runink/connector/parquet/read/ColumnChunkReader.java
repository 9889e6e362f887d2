package io.runink.connector.parquet.read;

import io.runink.connector.parquet.file.ParquetError;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.jspecify.annotations.Nullable;

/**
 * Reads one primitive column page by page, through the column chunks of successive row groups. A
 * page has an entry for each value and each null: a definition level, and in lists also a
 * repetition level.
 */
final class ColumnChunkReader {

    /**
     * parquet-mr before 1.2.9 omitted the dictionary page's header from the size of a chunk. Arrow
     * C++ allows the same number of extra bytes.
     */
    private static final int SLACK_BYTES = 100;

    private final String place;
    private final PageLoader pages;
    private final SchemaColumn column;
    private final ValueDecoders decoders;
    private CompressionCodec codec = CompressionCodec.UNCOMPRESSED;
    private long position;
    private long end;
    private byte[] page = new byte[Long.BYTES];
    private @Nullable Values dictionary;
    private long dictionaryBytes;
    private @Nullable RleBitPackedDecoder definitions;
    private @Nullable RleBitPackedDecoder repetitions;
    private PageInput encoded = new PageInput(page, 0, 0);
    private Encoding encoding = Encoding.PLAIN;
    private @Nullable ValueDecoder decoder;
    private long leftInChunk;
    private int leftInPage;
    private long chunkBytes;

    /** A failure of {@link #preload}, which is thrown when the column is decoded. */
    private @Nullable Exception failure;

    /**
     * Creates a reader.
     *
     * @param place the names of the top-level column and the file, for messages
     */
    ColumnChunkReader(SchemaColumn column, String place, PageLoader pages) {
        this.place = place;
        this.column = column;
        this.pages = pages;
        this.decoders = new ValueDecoders(column.type(), column.element().getType_length());
    }

    /** Moves to the column chunk of the next row group. */
    void begin(List<ColumnChunk> chunks) {
        ColumnMetaData chunk = metadata(chunks);
        codec = MetadataReader.required(chunk.getCodec(), "compression");
        position = chunk.getData_page_offset();
        if (chunk.isSetDictionary_page_offset() && chunk.getDictionary_page_offset() > 0) {
            position = Math.min(position, chunk.getDictionary_page_offset());
        }
        long length = chunk.getTotal_compressed_size();
        if (position < 0 || length < 0 || length > pages.size() - position) {
            throw new CorruptFileException(
                    "invalid range of " + length + " bytes at offset " + position);
        }
        end = Math.min(position + length + SLACK_BYTES, pages.size());
        dictionary = null;
        pages.reserve(-dictionaryBytes);
        dictionaryBytes = 0;
        leftInChunk = chunk.getNum_values();
        leftInPage = 0;
        chunkBytes = chunk.getTotal_uncompressed_size();
    }

    boolean preloadable() {
        return chunkBytes >= PageLoader.SHARED_CHUNK_MIN
                && chunkBytes <= PageLoader.SHARED_CHUNK_MAX;
    }

    /** Loads the dictionary and the first data page of a column chunk, in any thread. */
    void preload(PageLoader loader) {
        try {
            while (leftInPage == 0 && leftInChunk > 0) {
                nextPage(loader);
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    /** Returns the column chunk's metadata. The chunk must be in this file and unencrypted. */
    private ColumnMetaData metadata(List<ColumnChunk> chunks) {
        if (column.chunk() >= chunks.size()) {
            throw new CorruptFileException("a row group of " + chunks.size() + " columns");
        }
        ColumnChunk chunk = chunks.get(column.chunk());
        if (chunk.isSetCrypto_metadata() || chunk.isSetEncrypted_column_metadata()) {
            throw ParquetError.UNSUPPORTED.exception(
                    place + " is encrypted",
                    "write it without encryption, or remove it from the contract");
        }
        if (chunk.isSetFile_path()) {
            throw ParquetError.UNSUPPORTED.exception(
                    place + " is stored in another file", "read the files that contain the rows");
        }
        return MetadataReader.required(chunk.getMeta_data(), "metadata of a column");
    }

    /**
     * Decodes the levels of entries from one page. The values of all earlier entries must have been
     * read.
     *
     * @param repeated the array for repetition levels, which is unused outside lists
     * @return the number of entries, at most {@code most}; 0 at the end of the column chunk
     */
    int levels(byte[] defined, byte[] repeated, int offset, int most) throws IOException {
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        while (leftInPage == 0) {
            if (leftInChunk <= 0) {
                return 0;
            }
            nextPage(pages);
        }
        int count = Math.min(most, leftInPage);
        leftInPage -= count;
        if (definitions == null) {
            Arrays.fill(defined, offset, offset + count, (byte) 0);
        } else {
            definitions.read(defined, offset, count);
        }
        if (repetitions != null) {
            repetitions.read(repeated, offset, count);
        }
        return count;
    }

    /** Decodes the values of entries whose levels were read, as {@link ValueDecoder#read} does. */
    void values(Values into, int count, long limit) {
        // A page that contains only nulls may lack even the header of its encoding.
        if (decoder == null) {
            decoder = decoders.of(encoding, encoded, dictionary);
        }
        into.reserve(count);
        decoder.read(into, count, limit);
    }

    private void nextPage(PageLoader loader) throws IOException {
        if (position >= end) {
            throw new CorruptFileException("it has fewer values than it declares");
        }
        MetadataReader.Found found = pages.header(position, end);
        PageHeader header = found.header();
        long body = position + found.length();
        int size = header.getCompressed_page_size();
        int length = header.getUncompressed_page_size();
        if (size < 0 || size > end - body || length < 0) {
            throw new CorruptFileException(
                    "invalid page size of " + size + " bytes, " + length + " uncompressed");
        }
        position = body + size;
        DictionaryPageHeader names = header.getDictionary_page_header();
        DataPageHeader first = header.getData_page_header();
        DataPageHeaderV2 second = header.getData_page_header_v2();
        if (names != null) {
            dictionary(loader.readBriefly(codec, header, body), names.getNum_values());
        } else if (first != null) {
            page = loader.read(codec, header, body, 0, page);
            PageInput input = new PageInput(page, 0, length);
            repetitions = levels(input, first.getRepetition_level_encoding(), column.repetition());
            definitions = levels(input, first.getDefinition_level_encoding(), column.definition());
            begin(first.getEncoding(), input, first.getNum_values());
        } else if (second != null) {
            begin(second, header, body, loader);
        }
    }

    private void dictionary(PageInput input, int count) {
        if (count < 0 || count > 8L * input.left()) {
            throw new CorruptFileException("a dictionary of " + count + " values");
        }
        Values entries = new Values(ValueDecoders.binary(column.type()));
        long bytes = entries.binary ? input.left() + 4L * count : 8L * count;
        pages.reserve(bytes - dictionaryBytes);
        dictionaryBytes = bytes;
        entries.reserve(count);
        entries.reserveBytes(entries.binary ? input.left() : 0);
        if (count > 0) {
            decoders.of(Encoding.PLAIN, input, null).read(entries, count, Long.MAX_VALUE);
        }
        for (int i = 0; entries.binary && i < count; i++) {
            entries.longest = Math.max(entries.longest, entries.length(i));
        }
        dictionary = entries;
    }

    /** In data pages of version 1, levels are prefixed by their length. */
    private @Nullable RleBitPackedDecoder levels(PageInput input, @Nullable Encoding how, int max) {
        if (max > 0 && how == Encoding.BIT_PACKED) {
            throw ParquetError.UNSUPPORTED.exception(
                    place + " has bit-packed levels, which are not supported",
                    "rewrite the file with RLE-encoded levels");
        }
        return max == 0 ? null : levels(input.part(input.word(Integer.BYTES)), max);
    }

    private static @Nullable RleBitPackedDecoder levels(PageInput input, int max) {
        return max == 0
                ? null
                : new RleBitPackedDecoder(input, Integer.SIZE - Integer.numberOfLeadingZeros(max));
    }

    /** In data pages of version 2, the levels precede the compressed part. */
    private void begin(DataPageHeaderV2 second, PageHeader header, long body, PageLoader loader)
            throws IOException {
        int repeated = second.getRepetition_levels_byte_length();
        int defined = second.getDefinition_levels_byte_length();
        long plain = (long) repeated + defined;
        int length = header.getUncompressed_page_size();
        if (repeated < 0
                || defined < 0
                || plain > Math.min(header.getCompressed_page_size(), length)) {
            throw new CorruptFileException("a page with " + plain + " bytes of levels");
        }
        boolean compressed = !second.isSetIs_compressed() || second.isIs_compressed();
        CompressionCodec used = compressed ? codec : CompressionCodec.UNCOMPRESSED;
        page = loader.read(used, header, body, (int) plain, page);
        PageInput input = new PageInput(page, 0, length);
        repetitions = levels(input.part(repeated), column.repetition());
        definitions = levels(input.part(defined), column.definition());
        begin(second.getEncoding(), input, second.getNum_values());
    }

    private void begin(@Nullable Encoding how, PageInput input, int count) {
        if (count < 0) {
            throw new CorruptFileException("a page of " + count + " values");
        }
        leftInPage = count;
        leftInChunk -= count;
        encoding = MetadataReader.required(how, "encoding");
        encoded = input;
        decoder = null;
    }
}
