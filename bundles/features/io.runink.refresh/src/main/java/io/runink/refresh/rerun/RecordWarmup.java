package io.runink.refresh.rerun;

import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.json.Json;
import java.util.List;

/**
 * Serializes an example record while a server starts. The first use of these types builds their
 * serializers, which would otherwise delay the server's first run.
 */
public final class RecordWarmup {

    private RecordWarmup() {}

    /** Changes nothing. */
    public static void run() {
        Content.Column column =
                new Content.Column(
                        "id",
                        "string",
                        Content.Personal.NO,
                        false,
                        "",
                        List.of(new Form(List.of())),
                        List.of());
        Content content = new Content(Content.Kind.LISTED, List.of(column), List.of());
        Content _ = Json.read(Json.bytes(content), Content.class);

        Dataset dataset =
                Dataset.of("herd", "csv:///example.csv", "", "", Schemes.RELEASED).orElseThrow();
        DatasetWrite write =
                new DatasetWrite(
                        dataset,
                        content.digest(),
                        Periods.ALL,
                        "",
                        "Example",
                        "sink",
                        List.of(dataset.id()),
                        DatasetWrite.Rewrite.ALL);
        DatasetUpdate _ =
                DatasetUpdate.parse(new DatasetUpdate.Begin(List.of(), List.of(write)).text());
        DatasetRecord _ = Json.read(Json.bytes(DatasetRecord.of(dataset)), DatasetRecord.class);
    }
}
