package io.runink.audit.golden;

import io.runink.api.node.HomeReplica;
import io.runink.json.Json;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.GoldenTests.GoldenHistory;
import io.runink.service.golden.GoldenTests.GoldenOutcome;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Stores the latest outcomes of each DAG's golden tests, as evidence that a change was tested. */
public final class TestResults {

    private final Path folder;

    public TestResults(Path home) {
        // Stored next to the DAG, because it has the same retention.
        this.folder = FileKind.DAGS.in(home);
    }

    private Path file(String digest) {
        return folder.resolve(digest.substring(digest.indexOf(':') + 1) + ".tests.json");
    }

    /** Returns one outcome per golden directory; empty if the DAG was not tested. */
    public List<GoldenOutcome> of(String digest) {
        Path file = file(digest);
        if (digest.isEmpty() || !Files.exists(file)) {
            return List.of();
        }
        try {
            return Json.read(Files.readAllBytes(file), GoldenHistory.class).tests();
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        }
    }

    void save(String digest, GoldenResult result, HomeReplica replica) {
        var _ = replica.change(List.of(file(digest)), () -> add(digest, result));
    }

    private Path add(String digest, GoldenResult result) {
        List<GoldenOutcome> all = new ArrayList<>(of(digest));
        all.removeIf(it -> it.golden().equals(result.folder()));
        all.add(new GoldenOutcome(Instant.now(), result.folder(), result.status().text()));
        Path file = file(digest);
        AtomicFile.write(file, file.toString(), Json.bytes(new GoldenHistory(all)));
        return file;
    }
}
