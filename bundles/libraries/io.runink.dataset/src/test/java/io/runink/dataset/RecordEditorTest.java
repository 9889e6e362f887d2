package io.runink.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.BarnImage;
import io.runink.api.herd.Herd;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content.Column;
import io.runink.dataset.Content.Personal;
import io.runink.dataset.DatasetChange.Cause;
import io.runink.dataset.DatasetWrite.Rewrite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordEditorTest {
    private static final Dataset TABLE = dataset("postgres://db:5432/shop/people");

    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    private static Dataset dataset(String uri) {
        return Dataset.of("shop", uri, Schemes.RELEASED).orElseThrow();
    }

    /** Returns a content whose personal columns have a pseudonym, or are clear without a key. */
    private static Content content(String key, String... columns) {
        Form form =
                key.isEmpty()
                        ? Form.CLEAR
                        : new Form(List.of(new Form.Mask(Masking.PSEUDONYM, key, "", "")));
        return new Content(
                Content.Kind.LISTED,
                Stream.of(columns)
                        .map(it ->
                                new Column(
                                        it,
                                        "string",
                                        Personal.YES,
                                        false,
                                        "",
                                        List.of(form),
                                        List.of()))
                        .toList(),
                List.of());
    }

    private DatasetWrite begin(
            Dataset to, Content content, String day, String scope, Rewrite rewrite) {
        DatasetWrite write =
                new DatasetWrite(
                        to,
                        editor.add(content),
                        Periods.of(day),
                        scope,
                        "Load",
                        "sink",
                        List.of(),
                        rewrite);
        now = now.plusSeconds(1);
        editor.begin(write, now);
        return write;
    }

    private void complete(DatasetWrite write) {
        editor.complete(write, now, now, Instant.MAX);
        editor.replaceInOtherHerds(write);
    }

    private BarnImage stored() {
        BarnImage it = BarnImage.EMPTY;
        return new BarnImage(
                it.revision(),
                it.herds(),
                it.contracts(),
                it.dags(),
                it.runs(),
                it.assignments(),
                it.recorded(),
                it.governance().withDatasets(editor.entries()),
                it.bookmarks(),
                it.progress(),
                it.automation(),
                it.nodes());
    }

    private DatasetRecord record() {
        return editor.records().find(TABLE.id()).orElseThrow();
    }

    private List<String> forms(String column, String day) {
        return editor.records().content(record(), Periods.of(day)).column(column).stream()
                .flatMap(it -> it.forms().stream())
                .map(it -> it.strongest().map(Form.Mask::key).orElse(""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, true,  true,  false",
        "KEYS, true,  true,  true",
        "ROWS, false, true,  true",
        "ALL,  false, false, false"
    })
    void aRewriteRemovesOnlyWhatItOverwrites(
            Rewrite rewrite, boolean clearEmail, boolean hasPhone, boolean residual) {
        complete(begin(TABLE, content("", "email", "phone"), "", "", Rewrite.NONE));

        DatasetWrite masked = begin(TABLE, content("k", "email"), "", "", rewrite);
        assertThat(forms("email", "")).as("before its end").containsExactly("k", "");
        complete(masked);

        assertThat(forms("email", "").contains("")).isEqualTo(clearEmail);
        assertThat(forms("phone", "").contains("")).isEqualTo(hasPhone);
        assertThat(record().layers().getFirst().residual()).isEqualTo(residual);
    }

    /** Rows of the model: the day, the condition under which they were written, and their key. */
    private record Rows(String day, String scope, String key) {}

    @Test
    void theLayersAdmitEveryStoredRow() {
        Random random = new Random(1);
        List<Rows> stored = new ArrayList<>();
        for (int step = 0; step < 2000; step++) {
            // Thirty keys exceed the number of layers.
            Rows rows =
                    new Rows(
                            "2027-01-0" + (1 + random.nextInt(5)),
                            random.nextBoolean() ? "a" : "b",
                            random.nextInt(4) == 0 ? "" : "k" + random.nextInt(30));
            boolean whole = random.nextInt(60) == 0;
            Rewrite rewrite = whole || random.nextInt(3) == 0 ? Rewrite.ALL : Rewrite.NONE;
            DatasetWrite write =
                    begin(
                            TABLE,
                            content(rows.key(), "email"),
                            whole ? "" : rows.day(),
                            whole ? "" : rows.scope(),
                            rewrite);
            // The others crash during their commit.
            boolean completes = random.nextInt(10) > 0;
            if (completes) {
                complete(write);
                stored.removeIf(it ->
                        whole
                                || (rewrite == Rewrite.ALL
                                        && it.day().equals(rows.day())
                                        && it.scope().equals(rows.scope())));
            }
            stored.add(whole ? new Rows(rows.day(), "", rows.key()) : rows);

            assertThat(record().layers()).hasSizeLessThanOrEqualTo(RecordEditor.LAYERS_MAX);
            assertThat(stored).allMatch(it -> forms("email", it.day()).contains(it.key()));
            if (whole && completes) {
                assertThat(forms("email", "")).containsExactly(rows.key());
            }
        }
    }

    @Test
    void rebuiltPartitionsLoseTheirEarlierForm() {
        for (String day : List.of("2027-01-01", "2027-01-02")) {
            complete(begin(TABLE, content("", "email"), day, "day", Rewrite.ALL));
        }
        complete(begin(TABLE, content("k", "email"), "2027-01-02", "day", Rewrite.ALL));

        assertThat(forms("email", "2027-01-01")).containsExactly("");
        assertThat(forms("email", "2027-01-02")).containsExactly("k");
    }

    @Test
    void aMergeKeepsRowsOfUnknownContent() {
        editor.begin(DatasetWrite.unknown(TABLE, Periods.ALL, "Old", "sink"), now);

        complete(begin(TABLE, content("k", "email"), "", "", Rewrite.ROWS));

        assertThat(editor.records().content(record(), Periods.ALL).kind())
                .isEqualTo(Content.Kind.UNKNOWN);
    }

    @Test
    void earlierVersionsOfATableKeepTheirForms() {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.ALL));

        complete(
                new DatasetWrite(
                        TABLE,
                        editor.add(content("k", "email")),
                        Periods.ALL,
                        "",
                        "Load",
                        "sink",
                        List.of(),
                        Rewrite.ALL,
                        true));

        assertThat(forms("email", "")).containsExactly("k");
        assertThat(
                        editor.records()
                                .content(record().inAnyVersion(), Periods.ALL)
                                .column("email")
                                .orElseThrow()
                                .forms())
                .contains(Form.CLEAR);
    }

    @Test
    void aReplacementRemovesTheLayersOfOtherHerds() {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.ALL));

        Dataset same = Dataset.of("other", TABLE.uri(), Schemes.RELEASED).orElseThrow();
        complete(begin(same, content("k", "email"), "", "", Rewrite.ALL));

        assertThat(record().layers()).isEmpty();
    }

    @Test
    void aTaskDoesNotRemoveTheLayersOfOtherHerds() {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.ALL));

        Dataset same = Dataset.of("other", TABLE.uri(), Schemes.RELEASED).orElseThrow();
        editor.complete(begin(same, content("k", "email"), "", "", Rewrite.ALL), now, now, now);

        assertThat(forms("email", "")).containsExactly("");
    }

    @Test
    void aReaderOfUnknownRowsMayGetClearValues() {
        complete(begin(TABLE, Content.UNKNOWN, "", "", Rewrite.NONE));
        complete(begin(TABLE, content("k", "email"), "", "", Rewrite.NONE));

        StoredInput input = StoredInput.of(TABLE, Periods.ALL, editor.records(), Schemes.RELEASED);

        assertThat(input.column("email").orElseThrow().forms()).hasSize(2).contains(Form.CLEAR);
        assertThat(input.content().column("email")).isEqualTo(input.column("email"));
    }

    @Test
    void aViewOmitsTheRecordsOfOtherHerds() {
        complete(begin(TABLE, content("k", "email"), "", "", Rewrite.ALL));

        for (DatasetRecords it : List.of(editor.records(), storedRecords())) {
            assertThat(it.only("shop"::equals).in("")).hasSize(1);
            assertThat(it.only("other"::equals).in("")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"k, true, false", "k, false, true", "'', true, true"})
    void aCopyOfPseudonymsThatPrecedesTheImportIsNotWeak(
            String inputKey, boolean during, boolean weak) {
        Dataset input = dataset("csv:///raw.csv");
        complete(begin(input, content(inputKey, "email"), "", "", Rewrite.ALL));
        editor.start(now);
        editor.imported(now.plusSeconds(during ? 10 : 0));
        now = now.plusSeconds(1);
        complete(
                new DatasetWrite(
                        TABLE,
                        editor.add(content("", "email")),
                        Periods.ALL,
                        "",
                        "Copy",
                        "sink",
                        List.of(input.id()),
                        Rewrite.NONE));

        assertThat(WeakLayer.of(storedRecords(), record(), content("k", "email")))
                .hasSize(weak ? 1 : 0);
    }

    private DatasetRecords storedRecords() {
        BarnImage empty = BarnImage.EMPTY;
        return DatasetRecords.of(
                new BarnImage(
                        0,
                        new TreeMap<>(Map.of("shop", Herd.named("shop"))),
                        empty.contracts(),
                        empty.dags(),
                        empty.runs(),
                        empty.assignments(),
                        empty.recorded(),
                        empty.governance().withDatasets(editor.entries()),
                        empty.bookmarks(),
                        empty.progress(),
                        empty.automation(),
                        empty.nodes()));
    }

    @Test
    void aTaskDoesNotRemoveWhatWasWrittenAfterItBegan() {
        DatasetWrite rebuild = begin(TABLE, content("k", "email"), "", "", Rewrite.ALL);
        Instant began = now;
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.NONE));

        editor.complete(rebuild, began, now.plusSeconds(1), began);

        assertThat(forms("email", "")).containsExactly("k", "");
    }

    @Test
    void furtherDatasetsOfASinkShareARecordThatLosesNoLayers() {
        IntStream.range(0, RecordEditor.DATASETS_MAX + 20)
                .forEach(it -> {
                    Content content = content(it == RecordEditor.DATASETS_MAX ? "" : "k", "email");
                    Dataset file = dataset("csv:///out/" + it + ".csv");
                    complete(begin(file, content, "", "", Rewrite.ALL));
                });

        DatasetRecords records = editor.records();
        assertThat(records.in("shop")).hasSize(RecordEditor.DATASETS_MAX + 1);
        assertThat(records.overlapping(dataset("csv:///out/1000.csv"), Schemes.RELEASED))
                .singleElement()
                .satisfies(it -> assertThat(it.layers()).hasSize(2));
    }

    @Test
    void oldChangesAreCombinedAndKeepTheirPeriods() {
        for (int day = 1; day <= DatasetRecord.CHANGES_MAX + 5; day++) {
            now = now.plusSeconds(1);
            Periods periods = Periods.of("2027-01-%02d".formatted(day));
            editor.change(TABLE, new DatasetChange(Cause.ERASURE, periods, now, now, "e" + day));
            editor.change(TABLE, new DatasetChange(Cause.RUN, periods, now, now, "r" + day));
        }

        assertThat(record().changes()).hasSize(DatasetRecord.CHANGES_MAX + 1);
        assertThat(record().latest(Cause.ERASURE, Periods.of("2027-01-01"))).isPresent();
    }

    @Test
    void erasuresThatFindNothingDoNotMoveAnEarlierOne() {
        DatasetChange real = new DatasetChange(Cause.ERASURE, Periods.ALL, now, now, "real");
        editor.change(TABLE, real);
        for (int i = 0; i < 2 * DatasetRecord.CHANGES_MAX; i++) {
            now = now.plusSeconds(1);
            editor.change(TABLE, new DatasetChange(Cause.ERASURE, Periods.NONE, now, now, "e" + i));
        }

        assertThat(record().changes()).filteredOn(ErasureChanges::affects).containsExactly(real);
        assertThat(ErasureChanges.periods(record(), "real")).containsExactly(Periods.ALL);
        assertThat(ErasureChanges.periods(record(), "e30")).isEmpty();
        assertThat(ErasureChanges.combinedUntil(record())).isBetween(real.until(), now);
    }

    @Test
    void aRereadEndsOnlyTheEarlierLossesOfItsOwner() {
        for (String owner : List.of("east", "west")) {
            editor.change(
                    TABLE,
                    new DatasetChange(Cause.LOST_CHANGE, Periods.ALL, now, now, "r1", owner));
        }
        Instant later = now.plusSeconds(1);
        editor.change(
                TABLE, new DatasetChange(Cause.REREAD, Periods.NONE, later, later, "r2", "east"));
        assertThat(record().lost("east", Periods.ALL)).isEmpty();
        assertThat(record().lost("west", Periods.ALL)).contains(now);

        editor.change(
                TABLE,
                new DatasetChange(Cause.LOST_CHANGE, Periods.ALL, later, later, "r2", "east"));
        assertThat(record().lost("east", Periods.ALL)).contains(later);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anAcceptanceRemovesLayersOnlyAfterARebuild(boolean rebuilt) {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.NONE));
        complete(begin(TABLE, content("k", "email"), "", "", Rewrite.KEYS));
        now = now.plusSeconds(1);
        WeakLayer weak =
                new WeakLayer(record().layers().getFirst(), List.of(), List.of(), null, false);

        editor.change(
                TABLE,
                new DatasetChange(
                        Cause.ACCEPTANCE,
                        Periods.ALL,
                        now,
                        now,
                        WeakLayer.reference(List.of(weak), rebuilt)));

        assertThat(forms("email", "").contains("")).isEqualTo(!rebuilt);
        assertThat(record().inAnyVersion().layers()).hasSize(2);
    }

    private static Content masked(Masking method, String precision, String secret) {
        Form form =
                new Form(
                        List.of(
                                new Form.Mask(
                                        method,
                                        precision.isEmpty() ? "k" : "",
                                        precision,
                                        secret)));
        return new Content(
                Content.Kind.LISTED,
                List.of(
                        new Column(
                                "email",
                                "string",
                                Personal.YES,
                                false,
                                "",
                                List.of(form),
                                List.of())),
                List.of());
    }

    @ParameterizedTest
    @CsvSource({"first, false", "second, true", "'', false"})
    void importedRowsHaveTheSecretFromBeforeItsFirstChange(String current, boolean weak) {
        // The secret changes before the import, and then once more.
        editor.secret(new DatasetUpdate.Secret("shop", "k", "first"));
        editor.secret(new DatasetUpdate.Secret("shop", "k", "second"));
        complete(begin(TABLE, content("k", "email"), "", "", Rewrite.NONE));
        Instant later = now.plusSeconds(1);
        editor.change(
                TABLE, new DatasetChange(Cause.REPLACED_SECRET, Periods.ALL, later, later, "k"));

        assertThat(WeakLayer.of(editor.records(), record(), masked(Masking.PSEUDONYM, "", current)))
                .hasSize(weak ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"ALL, false", "KEYS, true", "NONE, true"})
    void theRowsThatAnEarlierReleaseLeftRemainWeak(Rewrite earlier, boolean weak) {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.NONE));
        complete(begin(TABLE, content("k", "email"), "", "", earlier));
        editor.start(now.plusMillis(1));
        RecordEditor upgraded = new RecordEditor(stored());

        upgraded.complete(
                begin(TABLE, content("k", "email"), "", "", Rewrite.KEYS), now, now, Instant.MAX);

        DatasetRecords records = upgraded.records();
        assertThat(
                        WeakLayer.of(
                                records,
                                records.find(TABLE.id()).orElseThrow(),
                                content("k", "email")))
                .hasSize(weak ? 1 : 0);
    }

    @Test
    void anotherPrecisionIsNotCalledWeaker() {
        complete(begin(TABLE, masked(Masking.GENERALIZE, "year", ""), "", "", Rewrite.NONE));

        String problem =
                WeakLayer.of(editor.records(), record(), masked(Masking.GENERALIZE, "month", ""))
                        .getFirst()
                        .problem();

        assertThat(problem).isEqualTo("have another precision in column 'email'");
        assertThat(WeakLayer.withoutColumns(problem + ", and x in columns 'a', 'b' (advice)"))
                .isEqualTo("have another precision, and x (advice)");
    }

    @Test
    void anImportCanBeRepeated() {
        complete(begin(TABLE, content("", "email"), "", "", Rewrite.NONE));
        editor.change(TABLE, new DatasetChange(Cause.ERASURE, Periods.ALL, now, now, "e"));
        DatasetRecord before = record();

        editor.merge(before);

        assertThat(record()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "csv:///out/a.csv,               json:///out/a.csv,                     true,  true",
        "postgres://db:5432/shop/people, postgres://db:5432/shop/public.people, true,  true",
        "postgres://db:5432/shop/people, postgres://db:5432/shop/raw.people,    false, false",
        "csv:///out/????-??-??.csv,      csv:///out/2027-01-05.csv,             false, true",
        "csv:///out/????-??-??.csv,      csv:///out/*.csv,                      false, true",
        "csv:///out/a.csv,               csv:///out,                            false, true",
        "csv:///out/a.csv,               csv:///out/b.csv,                      false, false"
    })
    void onlyCertainSpellingsShareARecord(
            String written, String read, boolean same, boolean overlaps) {
        complete(begin(dataset(written), content("", "email"), "", "", Rewrite.ALL));

        assertThat(editor.records().find(dataset(read).id()).isPresent()).isEqualTo(same);
        assertThat(editor.records().overlapping(dataset(read), Schemes.RELEASED))
                .hasSize(overlaps ? 1 : 0);
    }

    @Test
    void discardedRowsAreNoDataset() {
        assertThat(Dataset.of("shop", "postgres:///dev/null", Schemes.RELEASED)).isEmpty();
    }
}
