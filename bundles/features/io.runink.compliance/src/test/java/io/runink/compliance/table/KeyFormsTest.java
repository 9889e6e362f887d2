package io.runink.compliance.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.plan.ErasureWork;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table is searched by every form of its key, or its search has a gap. */
final class KeyFormsTest {

    private static final DatasetId ID = new DatasetId("inn", "table");

    /**
     * A mask is written as METHOD:NAME:FINGERPRINT. The secrets 'a' and 'b' have the value 'now'.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LISTED  | email | ''                            | ''  | ''
                    LISTED  | email | PSEUDONYM:a:now               | a   | ''
                    LISTED  | email | PSEUDONYM:a:now TOKENIZE:b:now | ab  | ''
                    LISTED  | email | PSEUDONYM:a:                  | a   | ''
                    ASSUMED | mail  | PSEUDONYM:a:now               | a   | ''
                    LISTED  | email | PSEUDONYM:a:old               | a   | another value of the secret 'a'
                    LISTED  | email | PSEUDONYM:a:earlier           | a   | another value of the secret 'a'
                    LISTED  | email | PSEUDONYM:a:now TOKENIZE:b:old | ab  | another value of the secret 'b'
                    LISTED  | email | PSEUDONYM:gone:now            | ''  | this herd or node lacks
                    LISTED  | email | REDACT::                      | ''  | cannot be searched
                    ASSUMED | mail  | PARTIAL:: PSEUDONYM:a:now     | ''  | cannot be searched
                    LISTED  | mail  | ''                            | ''  | written without 'email'
                    UNKNOWN | email | ''                            | ''  | no longer stored
                    """)
    void formsAreSearchedOrReported(
            Content.Kind kind, String column, String masks, String searched, String gap) {
        Form form =
                new Form(
                        Stream.of(masks.split(" ", -1))
                                .filter(it -> !it.isEmpty())
                                .map(it -> it.split(":", -1))
                                .map(it -> new Form.Mask(Masking.valueOf(it[0]), it[1], "", it[2]))
                                .toList());
        Content content =
                new Content(
                        kind,
                        List.of(
                                new Content.Column(
                                        column,
                                        "string",
                                        Content.Personal.YES,
                                        true,
                                        "",
                                        List.of(form),
                                        List.of())),
                        List.of());
        RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
        Layer layer =
                new Layer(
                        editor.add(content),
                        Periods.ALL,
                        "",
                        "Load",
                        "out",
                        List.of(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        false);
        DatasetRecord table =
                new DatasetRecord(
                        new Dataset(ID, "store://db/table", ""),
                        List.of(layer),
                        List.of(),
                        List.of());
        Field email =
                new Field("email", "email", DataType.of(DataType.Kind.STRING), true, null, null);

        KeyForms.Found found =
                new KeyForms(editor.records(), (_, name) -> name.equals("gone") ? "" : "now")
                        .of(
                                "inn",
                                List.of(table),
                                List.of(new ErasureWork.Key(email, false, List.of())));

        assertThat(
                        found.keys().getFirst().forms().stream()
                                .map(it ->
                                        it.stream()
                                                .map(ErasureWork.Mask::secret)
                                                .collect(Collectors.joining()))
                                .collect(Collectors.joining(" ")))
                .isEqualTo(searched);
        assertThat(found.gap()).contains(gap);
        assertThat(found.gap().isEmpty()).isEqualTo(gap.isEmpty());
    }
}
