package io.runink.slice.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.slice.source.SourceOpener.DirectoryValues;
import io.runink.slice.source.ValueNormalizer.Read;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DirectoryValuesTest {

    private static final Map<String, List<String>> FORMATS =
            Map.of(
                    "decimal", List.of(","),
                    "dates", List.of("yyyy-dd-MM", "dd.MM.yy", "mm:HH", "yyyy-dd-MM'T'HH:mmXXX"),
                    "missing", List.of("NA", "9.9"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    DATE      | 2026-01-02        | 2026-01-02
                    DATE      | 2026-01-31        | 2026-01-31
                    DATE      | 1926-01-02        | 1926-01-02
                    DATE      | 2026-31-01        | 2026-01-31
                    DATE      | 02.01.26          | 2026-01-02
                    TIME      | 10:20             | 10:20:00
                    TIMESTAMP | 2026-01-02T10:00Z | 2026-01-02T10:00:00Z
                    FLOAT64   | 1.500             | 1.500
                    FLOAT64   | -1.5e3            | -1.5e3
                    FLOAT64   | 1,5               | 1.5
                    FLOAT64   | 1.500,25          | 1500.25
                    FLOAT64   | 1.500.000         | 1500000
                    INT32     | 1.500             | 1500
                    STRING    | 1.500             | 1.500
                    FLOAT64   | NA                |
                    FLOAT64   | 9.9               |
                    """)
    void formatsApplyOnlyToAValueThatIsInvalidAsItStands(Kind kind, String value, String meant) {
        Field field = new Field("a", "a", DataType.of(kind), false, null, null);
        String spelled = new DirectoryValues(FORMATS).spelled(field, value);
        Read read = new ValueNormalizer(List.of(field), FORMATS).read(0, spelled);
        assertThat(read instanceof Read.Same ? new Read.Text(spelled) : read)
                .isEqualTo(meant == null ? new Read.Absent() : new Read.Text(meant));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1        | 01         | true
                    1,5      | 1.500      | true
                    TRUE     | true       | true
                    02.01.26 | 2026-01-02 | true
                    real     | x          | false
                    X        | x          | false
                    ''       | 0          | false
                    """)
    void aPreviewComparesValuesWithoutTheirType(String file, String directory, boolean same) {
        assertThat(new DirectoryValues(FORMATS).same(null, file, directory)).isEqualTo(same);
    }
}
