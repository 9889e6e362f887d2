package io.runink.refresh.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.service.provenance.Erasure;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ErasureImportTest {

    private static final Erasure REQUEST =
            Erasure.request("e1", "shop", "s", "a", List.of(), List.of());

    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);

    @BeforeEach
    void record() {
        editor.read(
                new DatasetUpdate.Read(
                        dataset("csv:///in/people.csv"),
                        new DatasetRecord.Reader("Load", "in", "", "")));
        write("csv:///out/????-??-??.csv", "sink", true);
        write("csv:///out/others.csv", "sink", true);
        write("csv:///out/totals.csv", "sink", false);
        write("postgres://db:5432/shop/public.people", "sink", true);
        write("postgres://db:5432/shop/mart.people", "dbt/people", true);
    }

    private static Dataset dataset(String uri) {
        return Dataset.of("shop", uri, Schemes.RELEASED).orElseThrow();
    }

    private void write(String uri, String node, boolean key) {
        Content.Column column =
                new Content.Column(
                        "id",
                        "string",
                        Content.Personal.NO,
                        key,
                        "",
                        List.of(Form.CLEAR),
                        List.of());
        String content = editor.add(new Content(Content.Kind.LISTED, List.of(column), List.of()));
        editor.begin(
                new DatasetWrite(
                        dataset(uri),
                        content,
                        Periods.ALL,
                        "",
                        "Load",
                        node,
                        List.of(),
                        DatasetWrite.Rewrite.NONE),
                Instant.EPOCH);
    }

    private List<String> changes(Erasure erasure) {
        return new ErasureImport(editor.records(), Schemes.RELEASED)
                .changes(List.of(erasure)).stream()
                        .flatMap(record ->
                                record.changes().stream()
                                        .map(it ->
                                                record.dataset().template() + " " + describe(it)))
                        .toList();
    }

    private static String describe(DatasetChange change) {
        Periods periods = change.periods();
        return periods.none()
                ? "clean"
                : periods.all() ? change.cause().text() : String.join(", ", periods.describe());
    }

    @Test
    void anErasureChangesWhatItFoundAndCleansWhatItSearched() {
        Erasure erasure =
                REQUEST.approved("b")
                        .deleted(new Erasure.Deleted("output", "/out/2026-12-05.csv", 1))
                        .deleted(new Erasure.Deleted("table", "postgres://db:5432/shop.people", 1))
                        .done(
                                List.of(
                                        new Erasure.Left(
                                                "file:///in/people.csv", 1, List.of(), "", ""),
                                        Erasure.Left.unsearched(
                                                "postgres://db:5432/shop.mart.people", "")));

        assertThat(changes(erasure))
                .containsExactlyInAnyOrder(
                        "csv:///in/people.csv erasure",
                        "csv:///out/{day}.csv 2026-12-05",
                        "csv:///out/{day}.csv clean",
                        "csv:///out/others.csv clean",
                        "postgres://db:5432/shop/public.people erasure",
                        "postgres://db:5432/shop/public.people clean",
                        "postgres://db:5432/shop/mart.people erasure");
    }

    @Test
    void anUnfinishedErasureCleansNothing() {
        Erasure erasure =
                REQUEST.approved("b").deleted(new Erasure.Deleted("output", "/out/others.csv", 1));

        assertThat(changes(erasure)).containsExactly("csv:///out/others.csv erasure");
    }

    @Test
    void aRequestOrAnErasureThatFoundNothingIsNoChange() {
        assertThat(changes(REQUEST)).isEmpty();
        assertThat(changes(REQUEST.approved("b").done(List.of()))).isEmpty();
    }
}
