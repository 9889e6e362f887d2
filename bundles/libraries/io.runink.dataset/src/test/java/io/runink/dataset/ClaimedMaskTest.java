package io.runink.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Governance;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.DatasetWrite.Rewrite;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClaimedMaskTest {

    private static final String TABLE = "postgres://db:5432/dwh/public.people";

    private final RecordEditor editor = started(Instant.EPOCH);
    private Instant now = Instant.EPOCH;

    private boolean versioned;
    private Map<String, List<String>> options = Map.of();

    /** Returns an editor for a home whose runs have recorded their datasets since a time. */
    private static RecordEditor started(Instant since) {
        RecordEditor first = new RecordEditor(BarnImage.EMPTY);
        first.start(since);
        return new RecordEditor(
                new BarnImage(
                        0,
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        Governance.NONE.withDatasets(first.entries()),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        Automation.NONE));
    }

    /** Each mask, such as {@code generalize/2}, is one form of the column. */
    private static Content content(String column, String masks) {
        return new Content(
                Content.Kind.LISTED,
                List.of(
                        new Content.Column(
                                column,
                                "string",
                                Content.Personal.YES,
                                false,
                                "",
                                Stream.of(masks.split(" ", -1)).map(ClaimedMaskTest::form).toList(),
                                List.of())),
                List.of());
    }

    private static Form form(String mask) {
        String[] parts = (mask + "/").split("/", -1);
        return new Form(
                Masking.parse(parts[0]).map(it -> new Form.Mask(it, "", parts[1], "")).stream()
                        .toList());
    }

    private void write(String uri, Content content, Periods periods, Rewrite rewrite) {
        Dataset dataset = Dataset.of("other", uri, Schemes.RELEASED).orElseThrow();
        now = now.plusSeconds(1);
        editor.complete(
                new DatasetWrite(
                        dataset,
                        editor.add(content),
                        periods,
                        "",
                        "load",
                        "sink",
                        List.of(),
                        rewrite,
                        versioned),
                now,
                now,
                now);
    }

    private String verdict(String uri) {
        return verdict(uri, "pseudonym, key people");
    }

    private String verdict(String uri, String mask) {
        ClaimedMask claim = claim(uri, mask);
        return claim.confirmed()
                ? "confirmed"
                : claim.contradictions().isEmpty() ? "unknown" : "weaker";
    }

    private ClaimedMask claim(String uri, String mask) {
        Field email =
                new Field("email", "email", DataType.of(DataType.Kind.STRING), true, null, null);
        Contract contract =
                new Contract(
                        "C",
                        "c",
                        "1.0.0",
                        "",
                        "C",
                        List.of(email),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of(AppliedMask.Stored.LABEL, "email: " + mask)));
        Node.Source source = new Node.Source("in", uri, "C", true, new TreeMap<>(options));
        Dag dag =
                new Dag(
                        Dag.REFERENCES,
                        "S",
                        "",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(source),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return ClaimedMask.of(dag, source, uri, editor.records(), Schemes.RELEASED).getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "email, pseudonym, confirmed",
        "email, redact, confirmed",
        "email, null, confirmed",
        "email, tokenize, weaker",
        "email, partial, weaker",
        "E_Mail, clear, weaker",
        "phone, clear, confirmed"
    })
    void everyLayerMustHideAtLeastAsMuch(String column, String mask, String expected) {
        write(TABLE, content(column, mask), Periods.ALL, Rewrite.NONE);
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.NONE);

        assertThat(verdict("postgres://db:5432/dwh/people")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"NONE, weaker", "KEYS, weaker", "ROWS, confirmed", "ALL, confirmed"})
    void onlyARewriteOfAllRowsRemovesAContradiction(Rewrite rewrite, String expected) {
        write(TABLE, content("email", "clear"), Periods.ALL, Rewrite.NONE);
        write(TABLE, content("email", "pseudonym"), Periods.ALL, rewrite);

        assertThat(verdict(TABLE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "csv:///lake/2027-01-01.csv, weaker",
        "csv:///lake/2027-01-02.csv, confirmed",
        "csv:///lake/2027-01-03.csv, unknown",
        "csv:///lake/????-??-??.csv, weaker",
        "csv:///lake/*.csv, weaker",
        "csv:///lake/other.csv, unknown",
        "csv:///pond/2027-01-02.csv, unknown"
    })
    void onlyThePartitionsThatAreReadCount(String uri, String expected) {
        String days = "csv:///lake/????-??-??.csv";
        write(days, content("email", "clear"), Periods.of("2027-01-01"), Rewrite.ALL);
        write(days, content("email", "pseudonym"), Periods.of("2027-01-02"), Rewrite.ALL);

        assertThat(verdict(uri)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    generalize/2 | generalize, to 4 | confirmed
                    generalize | generalize, to 3 | confirmed
                    generalize/2 generalize/4 | generalize, to 4 | confirmed
                    generalize/2 generalize/4 | generalize, to 2 | weaker
                    generalize/2 generalize/year | generalize, to 2, computed | confirmed
                    generalize/2 clear | generalize, to 2, computed | weaker
                    generalize/month | generalize, to year, computed | weaker
                    """)
    void precisionsAreOrdered(String stored, String claimed, String expected) {
        write(TABLE, content("email", stored), Periods.ALL, Rewrite.ALL);

        assertThat(verdict(TABLE, claimed)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"snapshot, weaker", "version, weaker", "at, weaker", "since, confirmed"})
    void anEarlierVersionHasTheReplacedRows(String option, String expected) {
        versioned = true;
        options = Map.of(option, List.of("1"));
        write(TABLE, content("email", "clear"), Periods.ALL, Rewrite.ALL);
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.ALL);

        assertThat(verdict(TABLE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"true, confirmed", "false, weaker"})
    void anAcceptanceEndsAContradictionOnlyAfterAllRowsWereRead(boolean rebuilt, String expected) {
        versioned = true;
        Content masked = content("email", "pseudonym");
        write(TABLE, content("email", "clear"), Periods.ALL, Rewrite.NONE);
        write(TABLE, masked, Periods.ALL, Rewrite.KEYS);
        DatasetRecord record = editor.records().in("").findFirst().orElseThrow();
        String accepted =
                WeakLayer.reference(WeakLayer.of(editor.records(), record, masked), rebuilt);

        editor.change(
                record.dataset(),
                new DatasetChange(DatasetChange.Cause.ACCEPTANCE, Periods.ALL, now, now, accepted));

        assertThat(verdict(TABLE)).isEqualTo(expected);
        options = Map.of("snapshot", List.of("1"));
        assertThat(verdict(TABLE)).isEqualTo("weaker");
    }

    @ParameterizedTest
    @CsvSource({"NONE, weaker", "KEYS, weaker", "ALL, confirmed"})
    void earlierValuesFollowARenamedColumn(Rewrite rewrite, String expected) {
        Content masked = content("email", "pseudonym");
        write(TABLE, content("mail", "clear"), Periods.ALL, Rewrite.NONE);
        write(
                TABLE,
                new Content(masked.kind(), masked.columns(), List.of(), Map.of("email", "mail")),
                Periods.ALL,
                rewrite);
        assertThat(verdict(TABLE)).isEqualTo(expected);

        write(TABLE, masked, Periods.ALL, rewrite);
        assertThat(verdict(TABLE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"all, clear, weaker", "all, pseudonym, confirmed", "latest, clear, weaker"})
    void unreadChangesBeginWithTheRowsOfTheLastRun(String changes, String read, String expected) {
        options = Map.of("changes", List.of(changes));
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.ALL);
        readChanges("other", read);

        assertThat(verdict(TABLE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "other, clear, weaker",
        "reading, clear, weaker",
        "other, generalize/2, weaker",
        "other, pseudonym, confirmed",
        "other, redact, confirmed"
    })
    void unreadChangesIncludeRowsThatWereOverwrittenBetweenTwoRuns(
            String herd, String between, String expected) {
        options = Map.of("changes", List.of("all"));
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.ALL);
        readChanges(herd, "pseudonym");

        write(TABLE, content("email", between), Periods.ALL, Rewrite.ALL);
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.ALL);
        assertThat(verdict(TABLE)).isEqualTo(expected);

        readChanges(herd, "pseudonym");
        assertThat(verdict(TABLE)).isEqualTo("confirmed");
    }

    @ParameterizedTest
    @CsvSource({"LISTED, CURRENT", "ASSUMED, ASSUMED"})
    void theRowsOfATaskNeedTheMaskInAllOfItsInputs(Content.Kind kind, ClaimedMask.Rows expected) {
        Content both = content("email", "pseudonym clear");
        write(TABLE, new Content(kind, both.columns(), List.of()), Periods.ALL, Rewrite.ALL);

        assertThat(claim(TABLE, "pseudonym, key people").contradictions())
                .extracting(ClaimedMask.Contradiction::rows)
                .containsExactly(expected);
    }

    private void readChanges(String herd, String mask) {
        String declared = editor.add(content("email", mask));
        editor.read(
                new DatasetUpdate.Read(
                        Dataset.of(herd, TABLE, Schemes.RELEASED).orElseThrow(),
                        new DatasetRecord.Reader("S", "in", "c", declared, declared)));
    }

    @Test
    void aColumnThatNoRunHasWrittenIsNotConfirmed() {
        write(TABLE, content("phone", "pseudonym"), Periods.ALL, Rewrite.ALL);

        assertThat(verdict(TABLE)).isEqualTo("unknown");
    }

    @Test
    void neitherAnotherServerNorRowsOfAnUnknownPipelineConfirmAMask() {
        write(TABLE, content("email", "pseudonym"), Periods.ALL, Rewrite.ALL);
        assertThat(verdict(TABLE.replace("db:", "shop:"))).isEqualTo("unknown");

        write(TABLE, Content.UNKNOWN, Periods.ALL, Rewrite.NONE);
        assertThat(verdict(TABLE)).isEqualTo("weaker");
    }
}
