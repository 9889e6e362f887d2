package io.runink.agent;

import io.runink.agent.error.AgentError;
import io.runink.api.command.KernelInfo;
import io.runink.api.secret.SecretProvider;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reads secrets from the workspace files {@code secrets/HERD/NAME}, which must be readable only by
 * their owner. The value is the file's content. The vault has a higher service ranking and is
 * queried first.
 */
@Component
public final class SecretFiles implements SecretProvider {

    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(
                    PosixFilePermission.OWNER_READ,
                    PosixFilePermission.OWNER_WRITE,
                    PosixFilePermission.OWNER_EXECUTE);

    private final Path folder;

    @Activate
    public SecretFiles(@Reference KernelInfo kernel) {
        this.folder = kernel.workspace().resolve("secrets");
    }

    /** Returns a version that changes with the secret's file; empty if the file is missing. */
    String version(String herd, String name) {
        try {
            return Long.toString(
                    Files.getLastModifiedTime(
                                    folder.resolve(herd).resolve(name), LinkOption.NOFOLLOW_LINKS)
                            .toMillis());
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public Optional<byte[]> open(String herd, String name) {
        Path file = folder.resolve(herd).resolve(name);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            PosixFileAttributes found =
                    Files.readAttributes(
                            file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!found.isRegularFile()
                    || !OWNER.containsAll(found.permissions())
                    || found.size() > VALUE_BYTES_MAX) {
                throw AgentError.SECRET_FILE.exception(
                        "'"
                                + file
                                + "' must be a regular file of at most 64 KiB that only its owner"
                                + " can read",
                        "run 'chmod 600 " + file + "', and change the secret if it was exposed");
            }
            return Optional.of(read(file, (int) found.size()));
        } catch (IOException e) {
            throw AgentError.SECRET_FILE.exception(
                    "'" + file + "' cannot be read", "check its owner and its mode");
        }
    }

    /** Reads into memory that can be wiped; a stream would leave a copy on the heap. */
    private static byte[] read(Path file, int size) throws IOException {
        try (Arena arena = Arena.ofConfined();
                FileChannel channel =
                        FileChannel.open(
                                file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            MemorySegment memory = arena.allocate(Math.max(1, size));
            ByteBuffer buffer = memory.asByteBuffer().limit(size);
            while (buffer.hasRemaining() && channel.read(buffer) >= 0) {
                // Read until the buffer is full or the file ends.
            }
            byte[] value = memory.asSlice(0, buffer.position()).toArray(ValueLayout.JAVA_BYTE);
            memory.fill((byte) 0);
            return value;
        }
    }
}
