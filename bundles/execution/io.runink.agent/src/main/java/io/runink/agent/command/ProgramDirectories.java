package io.runink.agent.command;

import io.runink.agent.scratch.ScratchDirectory;
import io.runink.api.dag.Program;
import io.runink.posix.Posix;
import io.runink.spi.isolation.LaunchSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The host directories of one program, which are removed when it exits. */
final class ProgramDirectories {

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private final ScratchDirectory root;
    private final List<Integer> descriptors = new ArrayList<>();
    private final List<ScratchDirectory> inMemory = new ArrayList<>();

    ProgramDirectories(Path home) {
        this.root = ScratchDirectory.create(home);
    }

    Path create(String name) throws IOException {
        return Files.createDirectory(
                root.path().resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Creates a private directory in memory, for a program without a sandbox. */
    synchronized Path memory() throws IOException {
        if (!Files.isWritable(SHARED_MEMORY)) {
            return create("memory");
        }
        Path directory = Files.createTempDirectory(SHARED_MEMORY, "runink-");
        inMemory.add(new ScratchDirectory(directory));
        return directory;
    }

    /**
     * Provides in-memory files to a program without a sandbox, as links to descriptors of this
     * process. Their content never reaches the disk, and does not outlive a killed agent.
     *
     * @param files the contents by their paths in a sandbox
     * @return the directories that replace those paths
     */
    synchronized List<LaunchSpec.Bind> link(Map<String, byte[]> files) throws IOException {
        List<LaunchSpec.Bind> binds = new ArrayList<>();
        Path own = Path.of("/proc/self").toRealPath().resolve("fd");
        for (String inside : List.of(Program.SECRETS, Program.SUPPLIED)) {
            Path directory = create(Path.of(inside).getFileName().toString());
            binds.add(new LaunchSpec.Bind(directory, inside));
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                if (file.getKey().startsWith(inside + "/")) {
                    descriptors.add(Posix.memfd("program", file.getValue()));
                    Files.createSymbolicLink(
                            directory.resolve(Path.of(file.getKey()).getFileName()),
                            own.resolve(descriptors.getLast().toString()));
                }
            }
        }
        return binds;
    }

    boolean exceeds(long bytes) {
        return root.exceeds(bytes);
    }

    /** Removes the links first, because the numbers of closed descriptors are reused. */
    synchronized void remove() {
        root.remove();
        inMemory.forEach(ScratchDirectory::remove);
        descriptors.forEach(Posix::close);
        descriptors.clear();
    }
}
