package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.proof.PersonalDatasets;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.servicekit.context.DagStore;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table of personal data is never omitted because the lineage of its task has expired. */
final class ExpiredTaskLineageTest {

    private static final String DATABASE = "store://db:5432/inn/";

    private static final List<Content> CONTENTS =
            List.of(content(Content.Personal.YES), content(Content.Personal.NO));

    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);

    /** Each run has its own version. Its words are the task, its table and the exceptions. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Fill a                                   | a
                    Fill a expired                           | a
                    Fill a expired public                    |
                    Fill typo failed; Fill a                 | a typo
                    Fill a; Fill b                           | a b
                    Fill a expired; Fill a                   | a
                    Fill a expired; Fill a public            | a
                    Fill a expired; Fill b                   | a b
                    Fill a expired public; Fill b            | b
                    Fill a expired; Other a public; Fill b   | a b
                    """)
    void theScopeHasEveryTableToWhichPersonalDataWasWritten(
            String runs, @Nullable String tables, @TempDir Path root) throws IOException {
        ComplianceFixture bench = new ComplianceFixture(root);
        bench.store();
        bench.pipeline("csv://out.csv");
        for (String run : runs.split("; ", -1)) {
            run(bench, List.of(run.split(" ", -1)));
        }
        List.of(
                        new DatasetUpdate.Contents(CONTENTS),
                        new DatasetUpdate.Import(editor.records().in("").toList()),
                        new DatasetUpdate.Imported())
                .forEach(it -> bench.barn.submit(it.command()));

        assertThat(
                        PersonalDatasets.of(bench.context(), "").uris().stream()
                                .map(it -> it.replace(DATABASE, ""))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .isEqualTo(Objects.toString(tables, ""));
    }

    private void run(ComplianceFixture bench, List<String> words) throws IOException {
        int number = bench.runs.records.size();
        Instant started = ComplianceFixture.START.plusSeconds(60L * number);
        Instant ended = started.plusSeconds(1);
        String task = words.get(0);
        String table = DATABASE + words.get(1);
        RunRecord run =
                new RunRecord(
                        "20260101-060000-" + number,
                        "inn",
                        task,
                        "sha256:" + Sha256.hex("" + number),
                        List.of(),
                        started,
                        words.contains("failed") ? RunStatus.FAILED : RunStatus.COMPLETED,
                        List.of(),
                        null);
        bench.runs.records.add(run);
        Files.writeString(new DagStore(bench.home).jar(run.dagDigest()), "");
        editor.complete(
                new DatasetWrite(
                        Dataset.of("inn", table, "", "", Schemes.RELEASED).orElseThrow(),
                        editor.add(CONTENTS.get(words.contains("public") ? 1 : 0)),
                        Periods.ALL,
                        "",
                        task,
                        "task",
                        List.of(),
                        DatasetWrite.Rewrite.NONE),
                started,
                ended,
                started);
        if (run.status() == RunStatus.COMPLETED && !words.contains("expired")) {
            bench.flows.add(
                    new DataFlow(
                            "inn",
                            task,
                            run.run(),
                            ended,
                            DatasetName.of(table).orElseThrow(),
                            List.of(),
                            new TreeMap<>()));
        }
    }

    private static Content content(Content.Personal personal) {
        return new Content(
                Content.Kind.LISTED,
                List.of(
                        new Content.Column(
                                "name",
                                "string",
                                personal,
                                false,
                                "",
                                List.of(new Form(List.of())),
                                List.of())),
                List.of());
    }
}
