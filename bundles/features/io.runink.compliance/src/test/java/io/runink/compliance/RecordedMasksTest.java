package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.RunUse;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ProcessingReport.ProcessingActivity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports and searches believe the record of a dataset, rather than the contract of its reader. */
final class RecordedMasksTest {

    private static final Instant START = ComplianceFixture.START;
    private static final Map<String, String> CLAIM =
            Map.of(AppliedMask.Stored.LABEL, "email: pseudonym, key people");

    private static final Node.Source SOURCE = new Node.Source("in", "csv://in.csv", "Guest", true);
    private static final Node.Sink SINK = new Node.Sink("copy", "csv://out.csv", "Guest");

    private ComplianceFixture bench;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        bench = new ComplianceFixture(root);
    }

    private Dag run(String name, Map<String, String> labels) throws IOException {
        DataType text = DataType.of(DataType.Kind.STRING);
        Contract contract =
                new Contract(
                        name,
                        name,
                        "1.0.0",
                        "",
                        name.startsWith(Contract.REFERENCED) ? "" : name,
                        List.of(
                                new Field("id", "id", text, false, null, null),
                                new Field("email", "email", text, true, null, null)),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(labels));
        Dag dag =
                new Dag(
                        Dag.REFERENCES,
                        "Copy",
                        "inn",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(
                                new Node.Source(SOURCE.name(), SOURCE.uri(), name, true),
                                new Node.Sink(SINK.name(), SINK.uri(), name)),
                        List.of(new Edge(SOURCE.name(), SINK.name(), Edge.Kind.ROWS, name)),
                        List.of(),
                        new TreeMap<>());
        bench.compiler.opened = _ -> dag;
        bench.write("in.csv", "id,email\n");
        bench.run(START, "", "out.csv");
        return dag;
    }

    /** Records the run, after a writer that has stored its input in a form, if there is one. */
    private void record(Dag dag, String form) {
        RunRecord run = bench.runs.records.getLast();
        PipelineUse pipeline =
                new PipelineUse("inn", dag, Bindings.of(run), bench.directory, bench.plugins);
        RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
        List<Content> contents = new ArrayList<>();
        if (!form.isEmpty()) {
            contents.add(content(form));
            DatasetWrite input =
                    new DatasetWrite(
                            pipeline.dataset(SOURCE).orElseThrow(),
                            editor.add(content(form)),
                            Periods.ALL,
                            "",
                            "Load",
                            "sink",
                            List.of(),
                            DatasetWrite.Rewrite.ALL);
            editor.complete(input, START, START, START);
        }
        DatasetRecords records = editor.records();
        RunUse use = new RunUse(pipeline, Bindings.of(run), records, _ -> "");
        var extent = new RunUse.Extent(false, _ -> true, Set.of(), _ -> false);
        editor.complete(use.write(SINK, extent).orElseThrow(), START, START, START);
        contents.addAll(use.takeContents());
        List.of(
                        new DatasetUpdate.Contents(contents),
                        new DatasetUpdate.Import(records.in("").toList()),
                        new DatasetUpdate.Imported())
                .forEach(it -> bench.barn.submit(it.command()));
    }

    private static Content content(String form) {
        List<Form.Mask> masks =
                form.equals("clear")
                        ? List.of()
                        : List.of(
                                new Form.Mask(
                                        Masking.PSEUDONYM,
                                        "people",
                                        "",
                                        "",
                                        form.equals("claimed")));
        return new Content(
                Content.Kind.LISTED,
                List.of(
                        new Content.Column(
                                "email",
                                "string",
                                Content.Personal.YES,
                                false,
                                "",
                                List.of(new Form(masks)),
                                List.of())),
                List.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | applied | masked | pseudonym
                    false | claimed | masked, assumed | pseudonym
                    false | clear | clear | ''
                    false | '' | clear | ''
                    true | applied | masked | pseudonym
                    true | claimed | masked, assumed | pseudonym
                    true | '' | masked, assumed | pseudonym
                    """)
    void aColumnAndItsCopyHaveTheMaskOfTheRecord(
            boolean claims, String stored, String state, String rule) throws IOException {
        record(run("Guest", claims ? CLAIM : Map.of()), stored);

        assertThat(bench.reports().personalData(bench.caller(), ComplianceFixture.ALL).columns())
                .hasSize(2)
                .allSatisfy(it -> {
                    assertThat(it.describe()).isEqualTo(state);
                    assertThat(it.rule()).isEqualTo(rule);
                });
    }

    @Test
    void theLabelsOfAReferenceDescribeItsReader() throws IOException {
        run(Contract.REFERENCED + "in.csv", Map.of("subjects", "guests", "retention", "1 year"));

        ProcessingActivity activity =
                bench.reports()
                        .records(bench.caller(), ComplianceFixture.ALL)
                        .activities()
                        .getFirst();

        assertThat(activity.subjects()).containsExactly("guests");
        assertThat(activity.missing()).doesNotContain("retention");
    }

    @ParameterizedTest
    @CsvSource({"email, redact, true", "'id, email', redact, true", "email, generalize, false"})
    void aKeyWithAnUnconfirmedMaskIsSearchedAndRemainsAGap(
            String keys, String mask, boolean compared) throws IOException {
        run("Guest", Map.of("subject-key", keys, AppliedMask.Stored.LABEL, "email: " + mask));

        var found =
                bench.erasures()
                        .find(bench.caller(), new ErasureService.PersonQuery("42", "", "", ""));

        // Other columns are searched too, but only to suggest an option.
        assertThat(found.compared().contains("email")).isEqualTo(compared);
        assertThat(found.unsearched().toString()).contains("its subject key is masked");
    }
}
