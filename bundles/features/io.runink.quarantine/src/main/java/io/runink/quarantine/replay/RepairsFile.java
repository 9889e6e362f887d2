package io.runink.quarantine.replay;

import io.runink.api.command.KernelInfo;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunRecord;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.json.Json;
import io.runink.quarantine.queue.DeadLetterQueue;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.servicekit.context.ServiceStore;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores the changes of a replay in the home, by digest. They are encrypted, because corrections
 * can contain personal values. A replay of rows that were rejected again starts with the same
 * changes.
 */
record RepairsFile(KernelInfo kernel, ServiceStore store, Supplier<Sealer> sealer) {

    RepairsFile(RejectingRun run) {
        this(run.context().kernel(), run.context().files(), run.storage().sealer());
    }

    /** Stores the changes for a replay of a run's rows, and returns their digest. */
    String write(String run, RepairedSources repairs) {
        byte[] sealed =
                sealer.get()
                        .seal(RepairedSources.place(run), Json.bytes(repairs))
                        .getBytes(StandardCharsets.US_ASCII);
        String digest = Sha256.hex(sealed);
        store.write(FileKind.QUARANTINE, digest + ".repairs", sealed);
        return digest;
    }

    /** Returns the changes that a run applied; none unless it was a replay. */
    RepairedSources of(RunRecord run) {
        RowReplay replay = RejectingRun.replay(run);
        if (replay == null) {
            return new RepairedSources(new TreeMap<>());
        }
        store.require(FileKind.QUARANTINE, replay.repairs() + ".repairs");
        Path file = file(replay);
        try {
            byte[] json =
                    sealer.get()
                            .unseal(
                                    RepairedSources.place(replay.run()),
                                    Files.readString(file, StandardCharsets.US_ASCII));
            return Json.read(json, RepairedSources.class);
        } catch (IOException e) {
            throw QuarantineError.SOURCE_CHANGED.exception(
                    "run '"
                            + run.run()
                            + "' repaired rows of run '"
                            + replay.run()
                            + "', but its corrections are no longer stored",
                    "run the pipeline again; 'runi config show retention' shows how long"
                            + " corrections are retained");
        }
    }

    /**
     * Returns the changes that a replay added to those of its parent, by source; none if they were
     * erased or have expired.
     */
    Map<String, Repairs.Change> added(RunRecord parent, RunRecord replay) {
        Map<String, Repairs.Change> added = new HashMap<>();
        if (Stream.of(parent, replay)
                .flatMap(it -> Stream.ofNullable(RejectingRun.replay(it)))
                .allMatch(it -> Files.exists(file(it)))) {
            Map<String, Repairs> earlier = of(parent).bySource();
            of(replay)
                    .bySource()
                    .forEach((source, repairs) -> {
                        if (repairs.changes().size()
                                > earlier.getOrDefault(source, Repairs.NONE).changes().size()) {
                            added.put(source, repairs.changes().getLast());
                        }
                    });
        }
        return added;
    }

    private Path file(RowReplay replay) {
        return DeadLetterQueue.folder(kernel).resolve(replay.repairs() + ".repairs");
    }
}
