package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Governance;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.AppliedMask;
import io.runink.api.scheme.Schemes;
import io.runink.control.binding.StoredMaskCheck;
import io.runink.control.error.ControlError;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.DatasetWrite.Rewrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.WeakLayer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredMaskCheckTest {

    private static final String TABLE = "postgres://db:5432/dwh/public.people";
    private static final DataType TEXT = DataType.of(DataType.Kind.STRING);
    private static final Field COUNTRY = new Field("country", "country", TEXT, false, null, null);
    private static final Field EMAIL = new Field("email", "email", TEXT, true, null, null);

    private RecordEditor editor = started(Instant.EPOCH);
    private Instant now = Instant.EPOCH;
    private String writer = "load";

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

    private void write(Rewrite rewrite, Form.Mask... masks) {
        Content.Column email =
                new Content.Column(
                        "email",
                        "string",
                        Content.Personal.YES,
                        false,
                        "",
                        List.of(new Form(List.of(masks))),
                        List.of());
        now = now.plusSeconds(1);
        editor.complete(
                new DatasetWrite(
                        Dataset.of("shop", TABLE, Schemes.RELEASED).orElseThrow(),
                        editor.add(new Content(Content.Kind.LISTED, List.of(email), List.of())),
                        Periods.ALL,
                        "",
                        writer,
                        "sink",
                        List.of(DatasetId.any("shop")),
                        rewrite),
                now,
                now,
                now);
    }

    private static Form.Mask redacted(boolean claimed) {
        return new Form.Mask(Masking.REDACT, "", "", "", claimed);
    }

    private static Contract contract(String name, Map<String, String> labels, Field... fields) {
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                "",
                List.of(fields),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(labels));
    }

    /** Returns the refusal of a reader that selects one column; empty if it may run. */
    private String refusal(Field email, String key, Field selected) {
        String read = Contract.REFERENCED + "people";
        Map<String, String> labels =
                Map.of(AppliedMask.Stored.LABEL, "email: redact", "subject-key", key);
        Node.Work select =
                new Node.Work.Plug(
                        "select", new TreeMap<>(Map.of("columns", List.of(selected.name()))));
        Dag dag =
                new Dag(
                        Dag.REFERENCES,
                        "Read",
                        "",
                        new TreeMap<>(),
                        List.of(
                                contract(read, labels, email, COUNTRY),
                                contract("rows", Map.of(), selected)),
                        List.of(
                                new Node.Source("in", TABLE, read, true),
                                new Node.Step("select", select, read, "rows", false),
                                new Node.Sink("out", "csv:///out.csv", "rows")),
                        List.of(
                                new Edge("in", "select", Edge.Kind.ROWS, read),
                                new Edge("select", "out", Edge.Kind.ROWS, "rows")),
                        List.of(),
                        new TreeMap<>());
        try {
            new StoredMaskCheck(
                            "shop",
                            dag,
                            Map.of("in", TABLE),
                            editor.records(),
                            true,
                            false,
                            Schemes.RELEASED)
                    .require();
            return "";
        } catch (RuninkException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void anUnusedColumnRefusesARunOnlyIfItIsAKeyOrRejectedRowsWouldShowIt() {
        write(Rewrite.ALL);
        Field unmarked = new Field("email", "email", TEXT, false, null, null);

        assertThat(refusal(EMAIL, "", COUNTRY)).isEmpty();
        assertThat(
                        List.of(
                                refusal(EMAIL, "", EMAIL),
                                refusal(EMAIL, "email", COUNTRY),
                                refusal(unmarked, "", COUNTRY)))
                .allMatch(it -> it.startsWith(ControlError.MASK_MISSING.code()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NONE | false | if it appends
                    KEYS | false | --accept 'load'
                    KEYS | true | --accept 'load'
                    """)
    void theRemedyDependsOnWhatARefreshCanDo(Rewrite rewrite, boolean imported, String remedy) {
        editor = imported ? new RecordEditor(BarnImage.EMPTY) : editor;
        write(Rewrite.NONE);
        write(rewrite, redacted(false));

        assertThat(refusal(EMAIL, "", EMAIL))
                .contains(remedy, "a contract without 'stored-masks'")
                .doesNotContain("replace");
    }

    @Test
    void noAcceptanceIsAdvisedWhileARefreshCanRewriteOtherRows() {
        write(Rewrite.NONE);
        write(Rewrite.KEYS, new Form.Mask(Masking.PARTIAL, "", "", ""));

        assertThat(refusal(EMAIL, "", EMAIL)).contains("'partial'").doesNotContain("--accept");
    }

    @Test
    void theRemedyNamesTheScenarioThatHasTakenOver() {
        write(Rewrite.NONE);
        writer = "renamed";
        write(Rewrite.KEYS, redacted(false));

        assertThat(refusal(EMAIL, "", EMAIL)).contains("--accept 'renamed'");
    }

    @Test
    void noRefreshIsAdvisedForRowsThatAUserHasKept() {
        write(Rewrite.NONE);
        write(Rewrite.NONE, redacted(false));
        DatasetRecords records = editor.records();
        DatasetRecord record = records.in("").findFirst().orElseThrow();
        Content masked = records.content(record.layers().getLast().content());
        String kept = WeakLayer.reference(WeakLayer.of(records, record, masked), false);
        editor.change(
                record.dataset(),
                new DatasetChange(DatasetChange.Cause.ACCEPTANCE, Periods.ALL, now, now, kept));

        assertThat(refusal(EMAIL, "", EMAIL)).contains("new dataset").doesNotContain("refresh");
    }

    @Test
    void aReferenceNeedsAWriterButAcceptsItsClaims() {
        assertThat(refusal(EMAIL, "", EMAIL)).startsWith(ControlError.MASK_UNCONFIRMED.code());

        write(Rewrite.ALL, redacted(true));

        assertThat(refusal(EMAIL, "", EMAIL)).isEmpty();
    }
}
