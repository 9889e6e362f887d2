package io.runink.tck.change;

import static io.runink.tck.fixture.Claims.require;

import io.runink.api.contract.Field;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.connector.SourceContext;
import io.runink.tck.RemotePromises;
import io.runink.tck.fixture.Declarations;
import io.runink.tck.fixture.Trial;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The test of each {@link ChangePromise}.
 *
 * @param limit the time after which a trial counts as blocked
 */
record ChangeTrials(LogBench bench, Duration limit) {
    /** More than 16, so that an unpadded decimal or hexadecimal position gains a digit. */
    private static final int TRANSACTIONS = 18;

    private static final int SNAPSHOTS = Boolean.getBoolean("runink.long") ? 20 : 3;

    /** The time that a read gets to begin waiting. A slower read passes too. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** Databases store such a value apart from its row, and may omit it from an update's entry. */
    private static final String LARGE =
            new Random(1)
                    .ints(100_000, 'a', 'z')
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());

    Trial of(ChangePromise promise) {
        return switch (promise) {
            case DECLARED -> this::declared;
            case INSPECT -> this::inspect;
            case SNAPSHOT -> this::snapshot;
            case JOIN -> this::join;
            case MEMBERS -> this::members;
            case COLUMNS -> this::columns;
            case ORDER -> this::order;
            case TRANSACTIONS -> this::transactions;
            case RESUME -> this::resume;
            case REPLAY -> this::replay;
            case RETENTION -> this::retention;
            case LOST_LOG -> this::lostLog;
            case ALL_CHANGES -> this::allChanges;
            case LATEST_CHANGES -> this::latestChanges;
            case TRUNCATE -> this::truncate;
            case WAIT -> this::waiting;
            case RELEASE -> this::release;
            case SECRETS -> this::secrets;
        };
    }

    private static void same(String subject, List<?> found, List<?> expected) {
        require(found.equals(expected), subject + " yields " + found + ", expected " + expected);
    }

    private static List<String> sorted(List<String> rows) {
        return rows.stream().sorted().toList();
    }

    private static <T> FutureTask<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private void declared() throws Exception {
        ChangeConnector connector = bench.connector();
        require(
                List.of(Declarations.declared(connector).sourceOptions())
                        .contains(ChangeConnector.OPTION),
                "the annotation's sourceOptions lack ChangeConnector.OPTION");
        Table table = bench.table("a");
        var _ = bench.insert(table, 1, 1);
        Subscriber subscriber = bench.subscriber("latest", table);
        SourceContext context = subscriber.contexts(Recording.unlimited()).getFirst();
        same("source()", subscriber.rows(table, connector.source(context)), List.of(table.row(1)));
    }

    private void inspect() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.subscriber("all", table);
        requireReady(subscriber);
        require(
                !bench.system.consumers().contains(subscriber.name),
                "inspect() makes the database retain its log");
        var _ = subscriber.run();
        List<List<String>> expected = bench.insert(table, 1, 1);
        requireReady(subscriber);
        bench.system.trimLog();
        same("the read after inspect()", subscriber.run().transactions(), expected);
    }

    private void requireReady(Subscriber subscriber) throws IOException {
        List<SourceContext> members = subscriber.contexts(Recording.unlimited());
        same(
                "inspect()",
                bench.connector().inspect(subscriber.name, members).problems(),
                List.of());
    }

    private void snapshot() throws Exception {
        Table table = bench.table("a");
        var _ = bench.insert(table, 1, 2);
        Subscriber subscriber = bench.subscriber("all", table);
        List<List<String>> late = new ArrayList<>();
        Trial change =
                () -> late.add(bench.begin().insert(table, 3).delete(table, 1, "n1").commit());
        Recording first = subscriber.read(Recording.unlimited(), Duration.ZERO, change);
        same("the snapshot", sorted(first.snapshot), List.of(table.row(1), table.row(2)));
        same("the log before the first snapshot", first.changes(), List.of());
        subscriber.bookmarks.putAll(first.bookmarks);
        same("the log after the snapshot", subscriber.run().transactions(), late);
        subscriber.release();
        for (int i = 0; i < SNAPSHOTS; i++) {
            snapshotUnderLoad();
        }
    }

    /** Each transaction inserts its number into two tables, so both must end at the same one. */
    private void snapshotUnderLoad() throws Exception {
        Table one = bench.table("a");
        Table other = bench.table("b");
        Subscriber subscriber = bench.subscriber("all", one, other);
        AtomicBoolean loading = new AtomicBoolean(true);
        FutureTask<Long> writer =
                start(() -> {
                    long id = 0;
                    while (loading.get()) {
                        id++;
                        insertPair(one, other, id);
                        // The pause keeps the tables small, and lets a snapshot take its locks.
                        Thread.sleep(1);
                    }
                    return id;
                });
        List<String> rows;
        try {
            rows = new ArrayList<>(subscriber.run().snapshot);
        } finally {
            loading.set(false);
        }
        long last = writer.get();
        subscriber.run().changes().forEach(it -> rows.add(it.replace("INSERT ", "")));
        List<String> missing = new ArrayList<>();
        LongStream.rangeClosed(1, last)
                .boxed()
                .flatMap(id -> Stream.of(one.row(id), other.row(id)))
                .filter(it -> !rows.remove(it))
                .forEach(missing::add);
        require(missing.isEmpty(), "neither the snapshot nor the log after it has " + missing);
        require(rows.isEmpty(), "both the snapshot and the log after it have " + rows);
        subscriber.release();
    }

    /** Tries twice, because a snapshot that locks both tables can make a writer deadlock. */
    private void insertPair(Table one, Table other, long id) throws Exception {
        Edits first = bench.begin();
        try {
            var _ = first.insert(one, id).insert(other, id);
        } catch (Exception e) {
            first.abandon();
            var _ = bench.begin().insert(one, id).insert(other, id).commit();
            return;
        }
        var _ = first.commit();
    }

    private void join() throws Exception {
        Table old = bench.table("a");
        Table added = bench.table("b");
        Subscriber subscriber = bench.started(old);
        for (long id = 1; id <= 2; id++) {
            var _ = bench.begin().insert(old, id).insert(added, id).commit();
        }
        subscriber.members.add(added);
        Recording joined = subscriber.run(Recording.fullAfter(1));
        same(
                "the log up to a new member's snapshot, although the receiver is full,",
                joined.changes(),
                List.of("INSERT " + old.row(1), "INSERT " + old.row(2)));
        same("the snapshot", sorted(joined.snapshot), List.of(added.row(1), added.row(2)));
        List<String> later = bench.begin().insert(added, 3).insert(old, 3).commit();
        same("the log after the snapshot", subscriber.run().changes(), later);
    }

    private void members() throws Exception {
        Table ahead = bench.table("a");
        Table behind = bench.table("b");
        Table unread = bench.table("c");
        Subscriber subscriber = bench.started(ahead, behind);
        var _ = bench.insert(unread, 1, 1);
        List<List<String>> expected = bench.insert(behind, 1, 2);
        List<List<String>> seen = bench.insert(ahead, 1, 1);
        subscriber.members.remove(behind);
        same("the log of one table", subscriber.run().transactions(), seen);
        subscriber.members.addFirst(behind);
        expected.addAll(bench.insert(ahead, 2, 2));
        List<List<String>> found = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            found.addAll(subscriber.run(Recording.fullAfter(1)).transactions());
        }
        same("the log of members with different bookmarks", found, expected);
    }

    private void columns() throws Exception {
        List<Field> all = RemotePromises.CONTRACT.fields();
        Table table = bench.table("a");
        var _ = bench.insert(table, 1, 1);
        Subscriber reversed = bench.subscriber("all", all.reversed(), table);
        Subscriber narrow = bench.subscriber("all", all.subList(0, 1), table);
        same("the snapshot of (name, id)", reversed.run().snapshot, List.of(table.row("n1", "1")));
        same("the snapshot of (id)", narrow.run().snapshot, List.of(table.row(1, null)));
        var _ = bench.insert(table, 2, 2);
        same(
                "the log of (name, id)",
                reversed.run().changes(),
                List.of("INSERT " + table.row("n2", "2")));
        same("the log of (id)", narrow.run().changes(), List.of("INSERT " + table.row(2, null)));
    }

    private void order() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        Edits slow = bench.begin().insert(table, 200).insert(table, 100);
        List<List<String>> expected = bench.insert(table, 1, TRANSACTIONS);
        expected.add(slow.commit());
        Edits slower = bench.begin().insert(table, 300);
        expected.addAll(bench.insert(table, 400, 400));
        Recording first = subscriber.run();
        same("the log", first.transactions(), expected);
        List<String> last = slower.commit();
        subscriber.disconnect();
        Recording second = subscriber.run();
        same("a transaction that was open during the last read", second.changes(), last);
        require(
                second.positions().getFirst().compareTo(first.positions().getLast()) > 0,
                "a position does not sort after those of the previous read");
    }

    private void transactions() throws Exception {
        Table one = bench.table("a");
        Table other = bench.table("b");
        Subscriber subscriber = bench.started(one, other);
        bench.begin().insert(one, 90).abandon();
        Edits open = bench.begin().insert(one, 91);
        List<List<String>> expected = new ArrayList<>();
        for (long id = 1; id <= 5; id += 2) {
            Edits edits = bench.begin().insert(one, id).insert(other, id);
            expected.add(edits.insert(one, id + 1).commit());
        }
        for (int i = 0; i < expected.size(); i++) {
            Recording part = subscriber.run(Recording.fullAfter(1));
            same("a read whose receiver is full", part.transactions(), expected.subList(i, i + 1));
            require(
                    part.behind || i == expected.size() - 1,
                    "End.behind is null, although the read stopped before the end of the log");
        }
        open.abandon();
        Recording rest = subscriber.run();
        same("the rest of the log", rest.changes(), List.of());
        require(!rest.behind, "End.behind is not null at the end of the log");
    }

    private void resume() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        for (int id = 1; id <= 4; id++) {
            String subject = "a read on " + (id > 2 ? "a new" : "the same") + " connection";
            for (List<List<String>> expected :
                    List.of(bench.insert(table, id, id), List.<List<String>>of())) {
                if (id > 2) {
                    subscriber.disconnect();
                }
                same(subject, subscriber.run().transactions(), expected);
            }
        }
    }

    private void replay() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        List<List<String>> expected = bench.insert(table, 1, 1);
        expected.add(bench.begin().insert(table, 2).insert(table, 3).commit());
        require(
                fails(() -> subscriber.run(Recording.failingAfter(2))),
                "the read succeeds, although its receiver has failed");
        Recording discarded = subscriber.discard();
        same("the read after a failed one", discarded.transactions(), expected);
        Recording again = subscriber.run();
        same("the read after a discarded run", again.transactions(), expected);
        same("the same transactions' position", again.positions(), discarded.positions());
    }

    private static boolean fails(Trial read) throws Exception {
        try {
            read.run();
            return false;
        } catch (IOException | RuntimeException e) {
            return true;
        }
    }

    private void retention() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        var _ = bench.insert(table, 1, 1);
        bench.system.trimLog();
        var _ = subscriber.run();
        List<List<String>> expected = bench.insert(table, 2, 3);
        var _ = subscriber.discard();
        bench.system.trimLog();
        same("the read after a discarded run", subscriber.discard().transactions(), expected);
        // If a run that copies the table again is discarded, the old bookmark applies again.
        Map<Table, String> stored = Map.copyOf(subscriber.bookmarks);
        subscriber.bookmarks.clear();
        var _ = subscriber.discard();
        subscriber.bookmarks.putAll(stored);
        bench.system.trimLog();
        same("the read after a discarded snapshot", subscriber.run().transactions(), expected);
    }

    private void lostLog() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        var _ = bench.insert(table, 1, 1);
        bench.system.loseLog(subscriber.name);
        var _ = bench.insert(table, 2, 2);
        require(fails(subscriber::run), "the read succeeds, although changes were lost");
        subscriber.bookmarks.clear();
        same(
                "a new snapshot",
                sorted(subscriber.run().snapshot),
                List.of(table.row(1), table.row(2)));
        List<List<String>> expected = bench.insert(table, 3, 3);
        same("the log after a new snapshot", subscriber.run().transactions(), expected);
    }

    /** Makes every kind of change, and leaves the rows 1, 3 and 20. */
    private List<List<String>> edit(Table table) throws Exception {
        return List.of(
                bench.begin().insert(table, 1, "é😀").insert(table, 2, LARGE).commit(),
                bench.begin().insert(table, 3, null).insert(table, 4, "x").commit(),
                bench.begin().update(table, 1, "é😀", null).update(table, 3, null, "y").commit(),
                bench.begin().updateKey(table, 2, 20, LARGE).commit(),
                bench.begin().delete(table, 4, "x").commit(),
                bench.begin().insert(table, 5).delete(table, 5, "n5").commit());
    }

    private void allChanges() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        List<List<String>> expected = edit(table);
        same("the log", subscriber.run().transactions(), expected);
    }

    /** Applies the changes by key, as the platform does. Old rows need only their keys. */
    private void latestChanges() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.subscriber("latest", table);
        var _ = subscriber.run();
        var _ = edit(table);
        List<String> rows = new ArrayList<>();
        for (String change : subscriber.run().changes()) {
            String row = change.substring(change.indexOf(' ') + 1);
            rows.removeIf(it -> it.startsWith(row.substring(0, row.indexOf(',') + 1)));
            if (change.startsWith("INSERT") || change.startsWith("UPDATE")) {
                rows.add(row);
            }
        }
        Collections.sort(rows);
        same(
                "applying the changes",
                rows,
                List.of(table.row(1, null), table.row(20, LARGE), table.row(3, "y")));
    }

    private void truncate() throws Exception {
        Table kept = bench.table("a");
        Table emptied = bench.table("b");
        Subscriber subscriber = bench.started(kept, emptied);
        List<List<String>> expected = bench.insert(emptied, 1, 1);
        bench.system.truncate(emptied.uri());
        expected.add(List.of("TRUNCATE " + emptied.name()));
        expected.addAll(bench.insert(emptied, 2, 2));
        same("the log", subscriber.run().transactions(), expected);
    }

    /** The reads may wait longer than the trial, which therefore fails if nothing ends them. */
    private void waiting() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        Recording idle = subscriber.read(Recording.unlimited(), PAUSE, () -> {});
        same("a read whose time has passed", idle.changes(), List.of());
        subscriber.bookmarks.putAll(idle.bookmarks);
        Callable<Recording> wait =
                () -> subscriber.read(Recording.unlimited(), limit.multipliedBy(2), () -> {});
        FutureTask<Recording> woken = start(wait);
        Thread.sleep(PAUSE);
        List<List<String>> expected = bench.insert(table, 1, 1);
        same("a read that waits for a change", woken.get().transactions(), expected);
        subscriber.bookmarks.putAll(woken.get().bookmarks);
        ChangeLog log = subscriber.connect();
        FutureTask<Recording> closed = start(wait);
        Thread.sleep(PAUSE);
        log.close();
        try {
            same("a read whose log was closed", closed.get().changes(), List.of());
        } catch (ExecutionException e) {
            // A read may also end with a failure.
        }
    }

    private void release() throws Exception {
        Table table = bench.table("a");
        Subscriber leaving = bench.started(table);
        Subscriber staying = bench.started(table);
        List<List<String>> expected = bench.insert(table, 1, 1);
        var _ = leaving.run();
        leaving.disconnect();
        SourceContext member = leaving.contexts(Recording.unlimited()).getFirst();
        for (int i = 0; i < 2; i++) {
            bench.connector().release(leaving.name, member);
            Set<String> consumers = bench.system.consumers();
            require(!consumers.contains(leaving.name), "the log is retained after release()");
        }
        bench.system.trimLog();
        same("the log of another consumer", staying.run().transactions(), expected);
        leaving.bookmarks.clear();
        same("a snapshot after release()", leaving.run().snapshot, List.of(table.row(1)));
    }

    private void secrets() throws Exception {
        Table table = bench.table("a");
        Subscriber subscriber = bench.started(table);
        String first = subscriber.bookmarks.values().toString();
        var _ = bench.insert(table, 1, 1);
        Recording read = subscriber.run();
        require(
                !bench.contexts.tells(first + read.bookmarks.values() + read.positions()),
                "a position contains a secret");
        requireReady(subscriber);
        subscriber.release();
        long unwiped = bench.contexts.unwiped();
        require(unwiped == 0, unwiped + " copies of secrets were not wiped");
    }
}
