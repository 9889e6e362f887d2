package io.runink.web;

import static io.runink.api.access.Action.POLICY_WRITE;
import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.Picture;
import io.runink.service.Revised;
import io.runink.service.Started;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A service that records its calls, with an operation of each kind. */
public final class TestService {

    public enum Order {
        OLDEST_FIRST
    }

    public record Query(
            String id,
            String herd,
            String dag,
            int limit,
            boolean again,
            List<String> tags,
            @Nullable Duration timeout,
            @Nullable Order order,
            @Nullable InputFile file) {}

    public record Item(String revision) implements Revised {}

    public record Queued(String run) implements Started {}

    record Received(String operation, Caller caller, Query query) {}

    private static final Resource<TestService> ITEMS = new Resource<>("items", TestService.class);

    static final List<Operation> OPERATIONS =
            List.of(
                    ITEMS.get("items", "list", "")
                            .accepts("herd", "limit", "wait=timeout", "order")
                            .calls(RUN_READ, TestService::read, Query.class, Item.class),
                    ITEMS.get("items/{id}", "get", "")
                            .calls(RUN_READ, TestService::read, Query.class, Item.class),
                    ITEMS.get("items/{id}/picture", "draw", "")
                            .calls(
                                    RUN_READ,
                                    (_, _, _) -> new Picture("<svg/>"),
                                    Query.class,
                                    Picture.class),
                    ITEMS.post("items", "start", "")
                            .accepts("dag!")
                            .calls(
                                    RUN_START,
                                    (_, _, _) -> new Queued("7"),
                                    Query.class,
                                    Queued.class),
                    ITEMS.post("items/{id}/run", "run", "")
                            .calls(
                                    RUN_START,
                                    (_, _, _) -> new Queued("7"),
                                    Query.class,
                                    Queued.class),
                    ITEMS.post("items/{id}/pause", "pause", "")
                            .accepts("herd", "limit", "again", "tags")
                            .calls(RUN_START, TestService::change, Query.class, Item.class),
                    ITEMS.post("hooks/{id}", "fire", "")
                            .accepts("herd")
                            .calls(RUN_START, TestService::change, Query.class, Item.class),
                    ITEMS.put("policies/{herd}", "upload", "")
                            .uploads("policy.toml")
                            .calls(POLICY_WRITE, TestService::change, Query.class, Item.class));

    final List<Received> calls = new CopyOnWriteArrayList<>();
    final List<Path> files = new CopyOnWriteArrayList<>();
    volatile String revision = "a1";
    volatile @Nullable RuntimeException readFailure;
    volatile @Nullable RuntimeException changeFailure;

    void reset() {
        calls.clear();
        files.clear();
        revision = "a1";
        readFailure = null;
        changeFailure = null;
    }

    private Item read(Caller caller, Query query) {
        return record(new Received("read", caller, query), readFailure);
    }

    private Item change(Caller caller, Query query) {
        if (query.file() != null) {
            files.add(query.file().path());
        }
        return record(new Received("change", caller, query), changeFailure);
    }

    private Item record(Received call, @Nullable RuntimeException failure) {
        calls.add(call);
        if (failure != null) {
            throw failure;
        }
        return new Item(revision);
    }
}
