package io.runink.agent.slice;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Pressure stall information: the percentage of the last 10 s in which at least one process on this
 * machine was stalled; 0 if the operating system does not report it.
 *
 * @param memory the percentage stalled on memory
 * @param processors the percentage stalled on CPU
 */
public record PressureStall(double memory, double processors) {

    /** No pressure. */
    public static final PressureStall NONE = new PressureStall(0, 0);

    private static final Path FILES = Path.of("/proc/pressure");
    private static final Pattern SOME = Pattern.compile("some avg10=([0-9.]+)");

    /** Returns the current pressure. */
    public static PressureStall now() {
        return new PressureStall(
                some(SystemMemory.text(FILES.resolve("memory"))),
                some(SystemMemory.text(FILES.resolve("cpu"))));
    }

    static double some(String text) {
        Matcher found = SOME.matcher(text);
        return found.find() ? Double.parseDouble(found.group(1)) : 0;
    }
}
