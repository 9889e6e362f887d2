package io.runink.compliance.file;

import io.runink.posix.Ownership;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The replacement for a file. Only its owner can read it until it is complete. */
final class StagedCopy {

    private StagedCopy() {}

    /** Creates an empty copy, replacing any existing one. */
    static void create(Path copy) throws IOException {
        Files.deleteIfExists(copy);
        Files.createFile(
                copy,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Flushes the copy to disk, and gives it the group and permissions of the original. */
    static void finish(Path copy, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Ownership.inherit(copy);
        PosixFileAttributes other = Files.readAttributes(file, PosixFileAttributes.class);
        Set<PosixFilePermission> rights = new HashSet<>(other.permissions());
        if (!group(copy, other.group())) {
            // The copy has another group, which gets no more rights than all users have.
            for (String each : List.of("READ", "WRITE", "EXECUTE")) {
                if (!rights.contains(PosixFilePermission.valueOf("OTHERS_" + each))) {
                    rights.remove(PosixFilePermission.valueOf("GROUP_" + each));
                }
            }
        }
        Files.setPosixFilePermissions(copy, rights);
    }

    /** Sets the group, and returns whether that succeeded. */
    private static boolean group(Path copy, GroupPrincipal group) throws IOException {
        if (Files.readAttributes(copy, PosixFileAttributes.class).group().equals(group)) {
            return true;
        }
        try {
            Files.setAttribute(copy, "posix:group", group);
            return true;
        } catch (IOException e) {
            // Only members of a group can assign it.
            return false;
        }
    }
}
