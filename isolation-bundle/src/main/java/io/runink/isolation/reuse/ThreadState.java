package io.runink.isolation.reuse;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A thread, as {@code /proc/PID/task/TID/status} describes it. If all states of a stopped process
 * are equal at two times, none of its threads has run in between.
 *
 * @param id the thread ID
 * @param name the first 15 bytes of its name
 * @param stopped whether a signal has stopped it
 * @param switches its numbers of voluntary and involuntary context switches
 */
record ThreadState(String id, String name, boolean stopped, String switches) {

    /** Returns the threads of a process. One that exits meanwhile is reported as not stopped. */
    static List<ThreadState> of(Path process) throws IOException {
        List<ThreadState> threads = new ArrayList<>();
        for (String id : ProcFiles.names(process.resolve("task"))) {
            String status = status(process.resolve("task/" + id + "/status"));
            threads.add(
                    new ThreadState(
                            id,
                            ProcFiles.value(status, "Name"),
                            ProcFiles.value(status, "State").startsWith("T"),
                            ProcFiles.value(status, "voluntary_ctxt_switches")
                                    + " "
                                    + ProcFiles.value(status, "nonvoluntary_ctxt_switches")));
        }
        return threads;
    }

    private static String status(Path file) throws IOException {
        try {
            return ProcFiles.text(file);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            return "";
        }
    }
}
