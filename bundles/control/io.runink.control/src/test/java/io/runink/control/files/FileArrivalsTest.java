package io.runink.control.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileArrivalsTest {

    @TempDir Path root;
    private Path inbox;
    private FileArrivals files;

    @BeforeEach
    void await() {
        inbox = root.resolve("inbox");
        files = new FileArrivals(inbox.resolve("*.csv"));
    }

    @Test
    void aFolderThatIsNotThereIsEmpty() throws IOException {
        assertThat(files.look(1)).isFalse();
        Files.createDirectory(inbox);
        assertThat(files.look(2)).isFalse();
        assertThat(files.listing(3).text()).isEmpty();
    }

    @Test
    void onlyWholeNamesCountAndEachChangeStartsTheWaitAnew() throws IOException {
        Files.createDirectory(inbox);
        Files.writeString(inbox.resolve("a.csv.part"), "1,2");
        Files.writeString(inbox.resolve(".b.csv"), "1,2");
        assertThat(files.look(0)).isFalse();

        Files.move(inbox.resolve("a.csv.part"), inbox.resolve("a.csv"));
        assertThat(files.look(seconds(1))).isTrue();
        Files.writeString(inbox.resolve("a.csv"), "1,2\n3,4");
        assertThat(files.look(seconds(2))).isTrue();
        assertThat(files.look(seconds(3))).isFalse();

        Listing listing = files.listing(seconds(5));
        assertThat(listing.text()).startsWith("1 file, ");
        assertThat(listing.unchanged()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void removalsNameWhatWasThereBeforeUntilSomethingIsNew() throws IOException {
        Files.createDirectory(inbox);
        for (String name : new String[] {"a.csv", "b.csv", "c.csv"}) {
            Files.writeString(inbox.resolve(name), name);
        }
        files.look(1);
        String all = files.listing(1).text();

        Files.delete(inbox.resolve("a.csv"));
        files.look(2);
        String two = files.listing(2).text();
        Files.delete(inbox.resolve("b.csv"));
        files.look(3);
        assertThat(files.listing(3).before()).containsExactly(two, all);

        Files.setLastModifiedTime(inbox.resolve("c.csv"), FileTime.fromMillis(1));
        files.look(4);
        assertThat(files.listing(4).before()).isEmpty();
    }

    @Test
    void oneLookServesAllWhoWaitAndTellsThemOfChanges() throws Exception {
        Files.createDirectory(inbox);
        Files.writeString(inbox.resolve("a.csv"), "1,2");
        String uri = "csv://" + inbox + "/*.csv";
        Semaphore changed = new Semaphore(0);
        try (DirectoryPoller watch = new DirectoryPoller()) {
            watch.onChange(changed::release);
            assertThat(watch.seen(Set.of(uri))).isEmpty();
            assertThat(changed.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

            Map<String, Listing> seen = watch.seen(Set.of(uri));

            assertThat(Objects.requireNonNull(seen.get(uri)).text()).startsWith("1 file, ");
            assertThat(watch.seen(Set.of())).isEmpty();
        }
    }

    private static long seconds(int count) {
        return TimeUnit.SECONDS.toNanos(count);
    }
}
