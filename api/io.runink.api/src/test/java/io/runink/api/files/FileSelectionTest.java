package io.runink.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.files.UnreadFiles.Entry;
import io.runink.api.files.UnreadFiles.Reason;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FileSelectionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    t/**/*.csv           | t/a.csv                  | read
                    t/**/*.csv           | t/x/y/a.csv              | read
                    t/**/**/a.csv        | t/a.csv                  | read
                    t/{**/a,b}.csv       | t/a.csv                  | read
                    t/day=*/**/*.csv     | t/day=1/a.csv            | read
                    t/x**/a.csv          | t/xa.csv                 | unmatched
                    t/**/a.csv           | t/xa.csv                 | unmatched
                    t/**/                | t/x/a.csv                | read
                    t/{a,{b,c}}.csv      | t/c.csv                  | read
                    t/{a,x/b}.csv        | t/x/b.csv                | read
                    t/a\\[1\\]*          | t/a[1].csv               | read
                    t/x\\*.csv           | t/x\\a.csv               | read
                    t/a\\*b*.csv         | t/a*b1.csv               | read
                    t/a\\*b*.csv         | t/axb1.csv               | unmatched
                    t/a\\?*              | t/a?1                    | read
                    t/a\\?*              | t/ab1                    | unmatched
                    t/a\\ b\\\\*         | t/a b\\c                 | read
                    t/x\\{a,b}           | t/x\\b                   | read
                    t/*/                 | t/a.csv                  | read
                    t/*/                 | t/x/a.csv                | directory
                    t/day=*/             | t/day=1/a.csv            | directory
                    t/**                 | t/_part-0-0.in-progress  | marker
                    t/**                 | t/_part-0-0.pending      | marker
                    t/**                 | t/x/_orc_acid_version    | marker
                    t/a[*                | t/a[1                    | read
                    t/[z-a]*             | t/[z-a]                  | read
                    t/?.csv              | t/😀.csv                 | read
                    t/a[+-9]b            | t/a/b                    | directory
                    t/                   | t/x/a.csv                | directory
                    t/day=*/*.csv        | t/old/a.csv              | directory
                    t/                   | t/_sales.csv             | read
                    t/**                 | t/_2026/_SUCCESS.csv     | read
                    t/**                 | t/_metadata/a.csv        | read
                    t/**                 | t/_SUCCESS               | marker
                    t/_*                 | t/_SUCCESS               | marker
                    t/**                 | t/a.csv.crc              | marker
                    t/**                 | t/_common_metadata       | marker
                    t/**                 | t/_committed_123         | marker
                    t/**                 | t/day=1_$folder$         | marker
                    t/                   | t/_run.csv.parts         | marker
                    t/*.xlsx             | t/~$book.xlsx            | marker
                    t/**/*.csv           | t/_temporary/0/b.csv     | marker
                    t/**/*_temporary     | t/_temporary/a_temporary | marker
                    t/**/*.json          | t/_delta_log/0.json      | marker
                    t/**/*.csv           | t/x/_runink/staged/a.csv | marker
                    t/*/_SUCCESS         | t/day=1/_SUCCESS         | read
                    t/**/{_SUCCESS,done} | t/_SUCCESS               | read
                    t/**/_SUCCESS        | t/_temporary/_SUCCESS    | marker
                    t/*.crc              | t/a.crc                  | read
                    t/*/_delta_log/*     | t/a/_delta_log/0.json    | read
                    t/_temporary/*/*.csv | t/_temporary/0/b.csv     | read
                    t/**                 | t/.a.csv                 | hidden
                    t/**/.a*             | t/x/.a.csv               | read
                    t/**/.a*             | t/.x/.a.csv              | hidden
                    t/*/.x/*             | t/a/.x/b.csv             | read
                    .t/*                 | .t/b.csv                 | read
                    """)
    void aFileIsReadOrHasAReason(String address, String name, String outcome) {
        FileSelection selection = FileSelection.of(address);
        assertThat(selection.skipped(name).map(it -> it.reason().text()).orElse("read"))
                .isEqualTo(outcome);
        if (outcome.equals("read")) {
            assertThat(name).startsWith(selection.prefix()).matches(selection.names());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    t/             | t/_DONE         | true
                    t/**           | t/_tmp/b.csv    | true
                    t/**/_s*       | t/_tmp/_s.csv   | true
                    t/**/_s*       | t/x/_s.csv      | false
                    t/{_*,*}.csv   | t/_s.csv        | false
                    t/*/_u/*       | t/x/_u/a.csv    | false
                    _t/            | _t/a_b.csv      | false
                    """)
    void anUnderscoreIsDoubtfulUnlessTheAddressHasIt(String address, String name, boolean doubt) {
        assertThat(FileSelection.of(address).unnamedUnderscores().test(name)).isEqualTo(doubt);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*.csv", "**", "**/*.csv", "**/a.csv", "*/", "?s.csv", "**.csv"})
    void theRemedyForUnderscoresSelectsTheSameFiles(String pattern) {
        FileSelection before = FileSelection.of("t/" + pattern);
        FileSelection after = FileSelection.of(before.withUnderscores());
        for (String directory : List.of("t/", "t/x/", "t/_u/", "t/_u/x/", "t/_temporary/")) {
            for (String file : List.of("a.csv", "_s.csv", "_SUCCESS", ".a.csv", "_b.txt")) {
                String name = directory + file;
                assertThat(after.skipped(name).isEmpty())
                        .as(name)
                        .isEqualTo(before.skipped(name).isEmpty());
                assertThat(after.unnamedUnderscores()).rejects(name);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ada@example.org.pdf, …@….pdf",
        "to ada%40example.org/, …@….org/",
        "a/ada@example.org 1/b.csv, a/…@…/b.csv",
        "march.CSV, march.CSV"
    })
    void aReportHasNoEmailAddress(String name, String recorded) {
        UnreadFiles.Collector all = new UnreadFiles.Collector();
        all.add(new Entry(name, Reason.UNMATCHED));
        assertThat(all.result().files().getFirst().name()).isEqualTo(recorded);
    }

    /** Earlier releases used Java's matcher. No directory of a match may be skipped, either. */
    @Test
    void aPatternSelectsWhatJavaMatchesWithOrWithoutEachDoubleAsteriskDirectory() {
        Random random = new Random(94);
        List<String> parts = List.of("a", "b", "*", "?", "a*", "[ab]", "[!a]", "{a,b/a}", "a**");
        int selected = 0;
        for (int i = 0; i < 2_000; i++) {
            String before = random.nextBoolean() ? "" : path(random, parts) + "/";
            String after = path(random, parts) + "*";
            String pattern = before + "**/" + after;
            boolean recursive = random.nextBoolean();
            PathMatcher with = java(recursive ? pattern : before + after);
            PathMatcher without = java(before + after);
            FileSelection selection = FileSelection.of(recursive ? pattern : before + after);
            for (int j = 0; j < 20; j++) {
                String name = path(random, List.of("a", "b", "ab"));
                boolean expected = with.matches(Path.of(name)) || without.matches(Path.of(name));
                assertThat(name.startsWith(selection.prefix()) && selection.skipped(name).isEmpty())
                        .as("%s (%s) and %s", pattern, recursive, name)
                        .isEqualTo(expected);
                selected += expected ? 1 : 0;
            }
        }
        assertThat(selected).isGreaterThan(2_000);
    }

    private static PathMatcher java(String glob) {
        return FileSystems.getDefault().getPathMatcher("glob:" + glob);
    }

    private static String path(Random random, List<String> names) {
        return random.ints(random.nextInt(1, 4), 0, names.size())
                .mapToObj(names::get)
                .collect(Collectors.joining("/"));
    }

    @Test
    void namesAreOrderedByCodePoint() {
        assertThat(Stream.of("😀", "a/b", "ｚ", "a.b", "a").sorted(FileSelection.ORDER))
                .containsExactly("a", "a.b", "a/b", "ｚ", "😀");
    }

    @Test
    void unreadFilesAreBoundedAndLikelyDataComesFirst() {
        UnreadFiles.Collector all = new UnreadFiles.Collector();
        for (int i = 0; i < 50; i++) {
            all.add(new Entry(i + ".crc", Reason.MARKER));
            all.add(new Entry("old/", Reason.DIRECTORY));
        }
        all.add(new Entry("z\n.CSV", Reason.UNMATCHED));
        assertThat(all.result().files()).hasSize(UnreadFiles.FILES_MAX);
        assertThat(all.result().text())
                .startsWith("'z?.CSV' (unmatched), 'old/' (directory), '0.crc' (marker)")
                .endsWith(" and 42 more");
        assertThat(all.result().clause())
                .endsWith("(unmatched: 1, directory: 1, marker: 8, and 42 more)");
    }
}
