package io.runink.slice.host;

import io.runink.api.error.RuninkException;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillDirectory;
import io.runink.spi.spill.SpillFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Scratch space in the one file that the slice was granted, allocated in extents; those of closed
 * files are reused.
 */
public final class GrantedSpill implements Spill {

    /** Large enough for efficient disk I/O, and small compared with what a step spills. */
    static final int EXTENT_BYTES = 1 << 20;

    private final @Nullable Scratch scratch;
    private final long bytes;
    private long extentsMax;

    /** The slice's scratch directory, if it has one. */
    private @Nullable Path root;

    private long shareBytes;

    /** Free extents; the lowest are allocated first, so that the file stays short. */
    private final Queue<Integer> freed = new PriorityQueue<>();

    private int allocated;
    private int directories;

    /**
     * Creates the scratch space of a slice.
     *
     * @param scratch the file, or null if none was granted
     * @param bytes the size limit
     */
    public GrantedSpill(@Nullable Scratch scratch, long bytes) {
        this.scratch = scratch;
        this.bytes = bytes;
        this.extentsMax = Math.min(bytes / EXTENT_BYTES, Integer.MAX_VALUE);
    }

    @Override
    public SpillFile create() {
        if (scratch == null) {
            throw Failures.claim("the slice was granted no scratch space");
        }
        return new Extents(scratch);
    }

    /**
     * Enables {@link #directory}.
     *
     * @param shares the number of equal parts of the scratch space; each directory takes one
     */
    public synchronized void divide(Path root, int shares) {
        this.root = root;
        this.shareBytes = bytes / shares;
    }

    @Override
    public synchronized Optional<SpillDirectory> directory() {
        if (root == null) {
            return Optional.empty();
        }
        try {
            Path path = Files.createDirectory(root.resolve(Integer.toString(++directories)));
            extentsMax = Math.max(0, extentsMax - shareBytes / EXTENT_BYTES);
            return Optional.of(new SpillDirectory(path, shareBytes));
        } catch (IOException e) {
            throw refused(e);
        }
    }

    /** Removes the empty directories in a slice's scratch directory, after its claim. */
    public static void removeDirectories(Path root) {
        int number = 1;
        while (root.resolve(Integer.toString(number)).toFile().delete()) {
            number++;
        }
    }

    private synchronized int allocate() {
        Integer again = freed.poll();
        if (again != null) {
            return again;
        }
        if (allocated >= extentsMax) {
            throw SliceError.SCRATCH_FULL.exception(
                    "the slice used up its '" + extentsMax + "' MiB of scratch space",
                    "free up space on the scratch volume, or split the input");
        }
        return allocated++;
    }

    private synchronized void free(int[] extents, int count) {
        for (int i = 0; i < count; i++) {
            freed.add(extents[i]);
        }
    }

    private static RuninkException refused(IOException thrown) {
        return new RuninkException(
                SliceError.SCRATCH_REFUSED.problem(
                        "scratch space failed with '" + Failures.reason(thrown) + "'",
                        "free up space on the scratch volume, then run again"),
                thrown);
    }

    /** A file stored as a sequence of extents. */
    private final class Extents implements SpillFile {

        private final Scratch file;
        private int[] extents = new int[4];
        private int count;
        private long length;
        private boolean closed;

        Extents(Scratch file) {
            this.file = file;
        }

        @Override
        public void append(byte[] bytes, int offset, int more) {
            Objects.checkFromIndexSize(offset, more, bytes.length);
            open();
            int done = 0;
            while (done < more) {
                int within = (int) (length % EXTENT_BYTES);
                if (within == 0) {
                    grow();
                }
                int part = Math.min(EXTENT_BYTES - within, more - done);
                try {
                    file.write(place(length), bytes, offset + done, part);
                } catch (IOException e) {
                    throw refused(e);
                }
                length += part;
                done += part;
            }
        }

        private void grow() {
            if (count == extents.length) {
                extents = Arrays.copyOf(extents, 2 * count);
            }
            extents[count++] = allocate();
        }

        /** Maps a position in this file to a position in the slice's scratch file. */
        private long place(long position) {
            int extent = extents[(int) (position / EXTENT_BYTES)];
            return (long) extent * EXTENT_BYTES + position % EXTENT_BYTES;
        }

        @Override
        public void read(long position, byte[] into, int offset, int wanted) {
            Objects.checkFromIndexSize(offset, wanted, into.length);
            Objects.checkFromIndexSize(position, wanted, length);
            open();
            int done = 0;
            while (done < wanted) {
                long from = position + done;
                int part = (int) Math.min(EXTENT_BYTES - from % EXTENT_BYTES, (long) wanted - done);
                try {
                    file.read(place(from), into, offset + done, part);
                } catch (IOException e) {
                    throw refused(e);
                }
                done += part;
            }
        }

        @Override
        public void expect(long position, int wanted) {
            int part = (int) Math.min(EXTENT_BYTES - position % EXTENT_BYTES, wanted);
            file.expect(place(position), part);
        }

        private void open() {
            if (closed) {
                throw new IllegalStateException("the file is closed");
            }
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                free(extents, count);
            }
        }
    }
}
