package io.runink.spi.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.lineage.DatasetOverlap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FileListingTest {

    private static final List<String> DIRECTORIES =
            List.of("a/", "a-b/", "day=1/", "day=2/", "_x/", ".h/", "_temporary/", "d[1]/");
    private static final List<String> FILES =
            List.of(
                    "a.csv",
                    "b.csv",
                    "B.CSV",
                    "_s.csv",
                    "_SUCCESS",
                    ".a.csv",
                    "a[1].csv",
                    "a*1.csv",
                    "a\\1.csv",
                    "a1.csv");
    private static final List<String> SEPARATORS =
            List.of("/", "/", "/", "/", "/", "/**/", "/**/", "**/", "//", "/./");

    @TempDir Path root;

    @Test
    void aStorageAndALocalDirectoryYieldTheSameFilesAndLabelsCoverThem() throws IOException {
        int read = 0;
        for (int seed = 0; seed < (Boolean.getBoolean("runink.long") ? 1_000 : 30); seed++) {
            Random random = new Random(seed);
            Path folder = root.resolve("" + seed);
            MemoryStorage storage = new MemoryStorage();
            List<String> names = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                String name = name(random);
                names.add(name);
                Files.createDirectories(folder.resolve(name).getParent());
                Files.writeString(folder.resolve(name), "");
                storage.put("t/" + name, "");
            }
            for (String name : names) {
                read += compare(folder, storage, address(random, name));
            }
            for (String directory : List.of("", "a/", "d[1]/", "**/", "a/**/", "*/", "./a//")) {
                read += compare(folder, storage, directory);
            }
        }
        assertThat(read).isGreaterThan(2_000);
    }

    private static int compare(Path folder, Storage storage, String address) throws IOException {
        Path path = folder.resolve(address).normalize();
        DatasetFiles.Found local = DatasetFiles.find(path);
        FileListing remote = FileListing.of(storage, "s3://host:1/t/" + address);
        assertThat(remote.files().stream().map(it -> folder.resolve(it.name().substring(2))))
                .as("%s in %s", address, folder)
                .isEqualTo(local.files());
        assertThat(remote.unread()).as("%s in %s", address, folder).isEqualTo(local.unread());
        assertThat(remote.doubt()).as("%s in %s", address, folder).isEqualTo(local.doubt());

        for (StoredFile file : remote.files()) {
            assertThat(
                            DatasetOverlap.exists(
                                    "s3://host:1/t/" + address, "s3://host:1/" + file.name()))
                    .as("%s and %s", address, file.name())
                    .isTrue();
        }
        return local.files().size();
    }

    private static String name(Random random) {
        return random.ints(random.nextInt(3), 0, DIRECTORIES.size())
                        .mapToObj(DIRECTORIES::get)
                        .collect(Collectors.joining())
                + pick(random, FILES);
    }

    /** Derives an address from the path of a file, so that most addresses select something. */
    private static String address(Random random, String path) {
        StringBuilder address = new StringBuilder(random.nextInt(5) == 0 ? "**/" : "");
        String[] names = path.split("/", -1);
        int count = random.nextInt(4) == 0 ? random.nextInt(names.length) + 1 : names.length;
        for (int i = 0; i < count; i++) {
            address.append(i == 0 ? "" : pick(random, SEPARATORS));
            address.append(pattern(random, names[i], 3));
        }
        boolean wild = address.toString().matches(".*[*?].*") && !path.matches(".*[*\\[].*");
        return address + (wild && random.nextInt(5) == 0 ? "/" : "");
    }

    /** The grammar of a name: text, a wildcard, a set, an escape, alternatives or a sequence. */
    private static String pattern(Random random, String text, int depth) {
        int cut = random.nextInt(text.length() + 1);
        String first = text.substring(0, Math.min(1, text.length()));
        String rest = text.substring(first.length());
        return switch (depth == 0 || text.isEmpty() ? 0 : random.nextInt(9)) {
            case 0, 1 -> text;
            case 2 -> random.nextInt(5) == 0 ? "**" : "*";
            case 3 ->
                    pick(random, List.of("?", "[" + first + "x]", "[!x]", "[a-z]", "\\" + first))
                            + pattern(random, rest, depth - 1);
            case 4 ->
                    "{%s,%s}"
                            .formatted(
                                    pattern(random, text, depth - 1),
                                    pattern(random, name(random), depth - 1));
            default ->
                    pattern(random, text.substring(0, cut), depth - 1)
                            + pattern(random, text.substring(cut), depth - 1);
        };
    }

    private static String pick(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    *.csv/      ; top.csv ;
                    */          ; top.csv ;
                    day=*/      ; ''      ; directories but no files
                    day=[1]/    ; ''      ; directories but no files
                    day={1,3}/  ; ''      ; directories but no files
                    day=*       ; ''      ; directories but no files
                    **/h=?/     ; ''      ; directories but no files
                    lake/       ; ''      ; directories but no files
                    lake/*.csv  ; ''      ;
                    inbox/      ; ''      ;
                    """)
    void aPatternThatMatchesOnlyDirectoriesSaysSo(String address, String files, String doubt)
            throws IOException {
        MemoryStorage storage = new MemoryStorage();
        for (String name :
                List.of(
                        "top.csv",
                        "day=1/a.csv",
                        "day=2/b.csv",
                        "day=2/h=1/c.csv",
                        "lake/x=1/d",
                        "inbox/archive/e")) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), "");
            storage.put("t/" + name, "");
        }
        compare(root, storage, address);
        FileListing listing = FileListing.of(storage, "s3://host:1/t/" + address);
        assertThat(listing.files().stream().map(it -> it.name().substring(2)))
                .containsExactly(files.isEmpty() ? new String[0] : files.split(" ", -1));
        assertThat(String.valueOf(listing.doubt())).contains(String.valueOf(doubt));
    }

    @Test
    void aNameWithRepeatedSlashesIsFirstTakenLiterally() throws IOException {
        Storage storage = new MemoryStorage().put("t//a", "").put("t/b", "");
        assertThat(FileListing.of(storage, "s3://host:1/t//*").files())
                .extracting(StoredFile::name)
                .containsExactly("t//a");
    }

    @Test
    void theSearchForUnreadNeighborsIsBounded() throws IOException {
        MemoryStorage storage = new MemoryStorage().put("t/sales_1", "");
        for (int i = 0; i < 3_000; i++) {
            storage.put("t/" + i, "");
        }
        FileListing listing = FileListing.of(storage, "s3://host:1/t/sales_*");
        assertThat(listing.files()).hasSize(1);
        assertThat(listing.unread().more()).isEqualTo(990);
    }

    @Test
    void directoryMarkersAreNotFiles() throws IOException {
        Storage storage = new MemoryStorage().put("t/", "").put("t/d=1/", "").put("t/d=1/a", "");
        assertThat(FileListing.of(storage, "s3://host:1/t/**").files())
                .extracting(StoredFile::name)
                .containsExactly("t/d=1/a");
        assertThat(FileListing.of(storage, "s3://host:1/t/").files()).isEmpty();
    }
}
