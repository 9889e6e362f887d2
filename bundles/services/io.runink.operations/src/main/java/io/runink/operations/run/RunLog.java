package io.runink.operations.run;

import io.runink.api.barn.Barn;
import io.runink.api.log.ServerLog;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.service.run.RunService.RunLogLine;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Extracts the lines of one run from the logs of the nodes. */
public final class RunLog {

    /** The properties of a log line that are shown. */
    private record Entry(String ts, String level, String message, @Nullable String error) {}

    private RunLog() {}

    /** Returns all lines, oldest first. */
    public static List<RunLogLine> read(ServiceContext context, RunRecord run) {
        ServerLog log = new ServerLog(context.kernel().home());
        try {
            List<String> copied = log.copied(run.run());
            boolean finished = run.status().ended() || run.status() == RunStatus.HELD;
            // Only the copies are the same on every node.
            if (finished && log.lastNode(run.run()).isPresent()) {
                return sorted(copied.stream());
            }
            List<String> own = log.entries(run.run(), ServerLog.Position.START);
            List<String> elsewhere = context.runs().loggedElsewhere(run.run());
            return copied.isEmpty() && elsewhere.isEmpty()
                    ? own.stream().map(RunLog::parsed).toList()
                    : sorted(Stream.of(copied, elsewhere, own).flatMap(List::stream));
        } catch (IOException e) {
            throw AtomicFile.unreadable("the log of run " + run.run(), e);
        }
    }

    /** Returns the node that is executing or has executed a run; empty if that is not recorded. */
    public static Optional<String> node(ServiceContext context, RunRecord run) {
        Barn barn = context.platformBarn();
        if (barn.alone()) {
            return Optional.empty();
        }
        Assignment placed = barn.image().assignments().get(run.run());
        try {
            return placed == null
                    ? new ServerLog(context.kernel().home()).lastNode(run.run())
                    : Optional.of(placed.agent());
        } catch (IOException e) {
            throw AtomicFile.unreadable("the log of run " + run.run(), e);
        }
    }

    private static List<RunLogLine> sorted(Stream<String> lines) {
        // As text, a time without milliseconds would follow the later times of its second.
        return lines.distinct()
                .map(RunLog::parsed)
                .sorted(Comparator.comparing(it -> Instant.parse(it.at())))
                .toList();
    }

    private static RunLogLine parsed(String line) {
        return line(Json.read(line.getBytes(StandardCharsets.UTF_8), Entry.class));
    }

    private static RunLogLine line(Entry entry) {
        return new RunLogLine(
                entry.ts(),
                entry.level(),
                entry.message() + (entry.error() == null ? "" : "\n" + entry.error().strip()));
    }
}
