package io.runink.agent.slice;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads memory statistics from {@code /proc}. */
public final class SystemMemory {

    private static final Path MEMINFO = Path.of("/proc/meminfo");

    private SystemMemory() {}

    /** Returns the number of bytes available without swapping; 0 if unknown. */
    public static long available() {
        return kibibytes(text(MEMINFO), "MemAvailable").orElse(0) * 1024;
    }

    /** Returns the memory of this machine or container, which the scheduler assigns to runs. */
    public static long total() {
        return Total.BYTES;
    }

    /** Read on first use, because that takes milliseconds. */
    private static final class Total {
        static final long BYTES =
                ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        ? system.getTotalMemorySize()
                        : Long.MAX_VALUE;
    }

    /** Returns a process's private memory plus its part of shared memory; empty if unreadable. */
    static OptionalLong proportionalSetSize(long pid) {
        OptionalLong kibibytes = kibibytes(text(Path.of("/proc/" + pid + "/smaps_rollup")), "Pss");
        return kibibytes.isPresent()
                ? OptionalLong.of(kibibytes.getAsLong() * 1024)
                : OptionalLong.empty();
    }

    static OptionalLong kibibytes(String text, String key) {
        Matcher found =
                Pattern.compile("^" + key + ":\\s+(\\d{1,15}) kB", Pattern.MULTILINE).matcher(text);
        return found.find()
                ? OptionalLong.of(Long.parseLong(found.group(1)))
                : OptionalLong.empty();
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            // The OS kernel lacks the file, or the process has just exited.
            return "";
        }
    }
}
