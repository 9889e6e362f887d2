package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Observes which processes serve runs. */
final class ReusedSlices {

    private ReusedSlices() {}

    /** Registers a herd, with further lines of its file after the isolation level. */
    static void herd(Runi runi, String name, String level, String lines) throws IOException {
        runi.write(
                name + ".herd",
                "id = \"%s\"\n[policy]\nisolation = \"%s\"\n%s\n".formatted(name, level, lines));
        runi.run("herd", "apply", name + ".herd").exits(0);
    }

    /** Completes a run, and returns the process ID of each slice. */
    static Map<String, Long> run(Runi runi, String... options) {
        return processes(runi.run(Trade.concat(options, "run", "--json")).exits(0).json());
    }

    static Map<String, Long> processes(JsonNode report) {
        Map<String, Long> processes = new TreeMap<>();
        report.path("steps")
                .forEach(it -> processes.put(it.path("slice").asText(), it.path("pid").asLong()));
        return processes;
    }

    /** Returns the process IDs of a herd's idle slices. */
    static List<Long> idle(Runi runi, String herd) {
        List<Long> idle = new ArrayList<>();
        for (JsonNode slice : list(runi).path("slices")) {
            if (slice.path("state").asText().equals("IDLE")
                    && slice.path("herd").asText().equals(herd)) {
                idle.add(slice.path("pid").asLong());
            }
        }
        return idle;
    }

    static JsonNode list(Runi runi) {
        return runi.run("slices", "list", "--json").exits(0).json();
    }

    /** Waits until the processes have exited, and returns those that have not. */
    static List<Long> surviving(Iterable<Long> processes) throws InterruptedException {
        List<Long> alive = new ArrayList<>();
        processes.forEach(alive::add);
        for (int i = 0; i < 400 && !alive.isEmpty(); i++) {
            Thread.sleep(50);
            alive.removeIf(it -> !alive(it));
        }
        return alive;
    }

    /** Returns whether a process exists and is not a zombie, which has no memory. */
    static boolean alive(long pid) {
        try {
            return Slices.status(pid).containsKey("VmRSS");
        } catch (IOException e) {
            return false;
        }
    }
}
