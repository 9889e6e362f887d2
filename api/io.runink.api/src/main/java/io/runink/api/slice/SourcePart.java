package io.runink.api.slice;

import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A part of a source: a whole file, or the lines of one from a place on. A part that begins within
 * its file is read behind the file's first lines, which bring a reader to where it would be. What a
 * step has yielded is a source for the nodes behind it, each of whose files is one part.
 *
 * @param source its node
 * @param file index of the file among those of the source
 * @param uri of the file, for connectors and messages
 * @param head how many bytes of the file's beginning are read first
 * @param headLines how many lines these are; their rows are another part's
 * @param from where the part begins in the file
 * @param line which line that is, from 1
 * @param until the first line of the next part; {@link Long#MAX_VALUE} for the last
 * @param bytes of the part
 * @param alone whether the source has no other part
 * @param original what the file is a copy of; null for a file of the source itself
 */
public record SourcePart(
        String source,
        int file,
        String uri,
        long head,
        long headLines,
        long from,
        long line,
        long until,
        long bytes,
        boolean alone,
        @Nullable Original original) {

    /**
     * A file in a storage.
     *
     * @param uri its address
     * @param name with its folders, which may name columns; empty where a source has no new file,
     *     and a part without rows stands for it
     */
    public record Original(String uri, String name) {}

    /** A part of a file that is no copy. */
    public SourcePart(
            String source,
            int file,
            String uri,
            long head,
            long headLines,
            long from,
            long line,
            long until,
            long bytes,
            boolean alone) {
        this(source, file, uri, head, headLines, from, line, until, bytes, alone, null);
    }

    private static final String AUTHORITY = "://";

    /** Where the file is. */
    public Path path() {
        return Path.of(uri.substring(uri.indexOf(AUTHORITY) + AUTHORITY.length()));
    }

    /** The same part, beginning elsewhere. */
    public SourcePart from(long offset, long atLine) {
        return new SourcePart(
                source, file, uri, head, headLines, offset, atLine, until, bytes, alone, original);
    }

    /** Its bytes, and those that follow: its last row may end among them. */
    public InputStream open() throws IOException {
        FileInputStream input = new FileInputStream(path().toFile());
        if (from == 0) {
            return input;
        }
        byte[] beginning = input.readNBytes(Math.toIntExact(head));
        input.getChannel().position(from);
        return new SequenceInputStream(new ByteArrayInputStream(beginning), input);
    }
}
