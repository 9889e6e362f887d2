package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.Findings;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.service.preview.DatasetProfile;
import io.runink.service.preview.DatasetRows;
import io.runink.servicekit.dataset.FormatDetector;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QueryPipelineTest {

    @Test
    void aColumnThatIsNullInEveryRowKeepsItsPosition() {
        DatasetRows answer = QueryPipeline.answer("FROM t", List.of("{\"z\":null,\"a\":\"1\"}"), 0);

        assertThat(answer.columns()).containsExactly("z", "a");
        assertThat(answer.rows()).containsExactly(Map.of("a", "1"));
    }

    private static List<ColumnProfile> readable(List<String> labels, List<String> hidden) {
        return readable(labels, hidden, Map.of());
    }

    private static List<ColumnProfile> readable(
            List<String> labels, List<String> hidden, Map<String, List<String>> options) {
        List<ColumnProfile> columns =
                labels.stream()
                        .map(it ->
                                new ColumnProfile(
                                        it,
                                        1,
                                        1,
                                        1,
                                        "",
                                        "",
                                        1,
                                        0,
                                        0,
                                        new TreeMap<>(),
                                        List.of(),
                                        List.of()))
                        .toList();
        return QueryPipeline.readable(
                "people",
                new FormatDetector.Detected(
                        options,
                        new DatasetProfile(columns, 1, 0, "people", List.of()),
                        new Findings(List.of(), List.of(), List.of(), hidden),
                        List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select sum(m) from types | true",
                "SELECT count(*), sum(m * 2) FROM types WHERE (m > 0) | true",
                "select sum(m) from types where Due_At is null | false",
                "select max(\"due_at2\") from types | false",
                "select * from types order by 2 | false",
                "select m, t.* from types t order by all | false",
                "from types order by 2 | false",
                "select count(*) from (from types order by 2 limit 1) | false",
                "select max(columns('d.*')) from types | false",
                "select max(#2) from types | false",
                "select max(b) from types as x(a, b) | false",
                "select count(*) from types natural join other | false"
            })
    void aColumnIsReadAsTextOnlyIfTheStatementCannotUseIt(String sql, boolean unused) {
        RuleFigures violated = new RuleFigures("types", "due_at.type", "quarantine", 1);

        assertThat(QueryPipeline.unused(sql, List.of("types"), List.of(violated)))
                .isEqualTo(unused ? List.of("types.dueat") : List.of());
    }

    @Test
    void aQueryOmitsTheColumnsThatThePreviewHid() {
        assertThat(readable(List.of("id", "email", "email (2)"), List.of("email", "email (2)")))
                .extracting(ColumnProfile::name)
                .containsExactly("id");
        assertThatThrownBy(() -> readable(List.of("column_1"), List.of("column_1")))
                .hasMessageContaining("table 'people' cannot be queried");
    }

    @Test
    void aColumnCannotBeOmittedFromAFileWithoutAHeader() {
        Map<String, List<String>> options = Map.of("header-line", List.of("0"));
        List<String> labels = List.of("column_1", "column_2");

        assertThat(readable(labels, List.of(), options)).hasSize(2);
        assertThatThrownBy(() -> readable(labels, List.of("column_1"), options))
                .hasMessageContaining("no header");
    }

    @Test
    void aColumnWithASensitiveMemberIsSensitive() {
        DataType text = DataType.of(DataType.Kind.STRING);
        Field email = new Field("email", "email", text, true, null, null);
        DataType buyer = new DataType(DataType.Kind.STRUCT, 0, 0, List.of(email), null);
        DataType buyers = new DataType(DataType.Kind.LIST, 0, 0, List.of(), buyer);
        List<Field> fields =
                List.of(
                        new Field("id", "id", text, false, null, null),
                        new Field("buyers", "buyers", buyers, false, null, null));
        Contract order =
                new Contract("O", "o", "1.0.0", "sales", "O", fields, List.of(), null, null, null);

        SensitiveColumns.Found found =
                new SensitiveColumns.Found(SensitiveColumns.of(order), Map.of());

        assertThat(List.of("id", "Buyers")).filteredOn(found::matches).containsExactly("Buyers");
    }

    @Test
    void theLayoutOfTheSourceAppliesUnlessAnotherIsSpecified() {
        Map<String, List<String>> layout = Map.of("sheet", List.of("People"));
        Map<String, List<String>> other = Map.of("range", List.of("B2"));
        SensitiveColumns.Found found = new SensitiveColumns.Found(List.of("email"), layout);

        assertThat(found.options(Map.of())).isEqualTo(layout);
        assertThat(found.options(other)).isEqualTo(other);
    }
}
