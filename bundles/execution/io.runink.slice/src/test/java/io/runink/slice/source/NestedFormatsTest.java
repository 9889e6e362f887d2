package io.runink.slice.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.json.NestedColumnNormalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NestedFormatsTest {

    private static final Map<String, List<String>> FORMATS =
            Map.of(
                    "missing", List.of("-1", "0", "false", "N/A", "1900-01-01", "00:00"),
                    "decimal", List.of(","),
                    "dates", List.of("yyyy-dd-MM", "dd/MM/yyyy", "mm:ss:HH", "yyyy-dd-MM HH:mmX"),
                    "zone", List.of("Europe/Zurich"));

    private boolean ambiguous;

    /**
     * Returns the list after a source and its validation, and what the formats expected instead of
     * its elements.
     */
    private String read(String type, String elements, Map<String, List<String>> options) {
        return read(DataType.parse(type), elements, options);
    }

    private String read(DataType type, String elements, Map<String, List<String>> options) {
        List<Field> fields = List.of(new Field("l", "l", DataType.list(type), false, null, null));
        List<String> refusals = new ArrayList<>();
        ValueNormalizer.Members formats =
                new ValueNormalizer.Members(
                        new ValueNormalizer(fields, options),
                        (_, _, it) -> refusals.add(it),
                        _ -> ambiguous = true);
        try (BufferAllocator allocator = new RootAllocator()) {
            VarCharVector column = new VarCharVector("l", allocator);
            column.setSafe(0, ("[" + elements + "]").getBytes(UTF_8));
            column.setValueCount(1);
            try (VectorSchemaRoot batch =
                    new NestedColumnNormalizer(fields, allocator)
                            .normalize(
                                    new NestedColumnNormalizer(fields, formats, allocator)
                                            .normalize(VectorSchemaRoot.of(column)))) {
                return batch.getVector(0).getObject(0) + String.join("", refusals);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    int32 | -1,0,"-1","0","1.000",1.000," 7 "
                    int32 | "1.234",1.234
                    float64 | -1,"0","1.234","12.500",1e3
                    decimal(9,3) | "12.500","1.234",0,"-1"
                    decimal(9,2) | "1.005","1.500"
                    boolean | false,"false"
                    date | "2026-01-02","1900-01-01"
                    time | "01:02:03","00:00"
                    timestamp | "2026-01-02 09:30Z","2026-01-02T09:30:00+05:00"
                    string | "N/A","1,5",-1
                    """)
    void formatsChangeNeitherValidValuesNorPlainNumbers(String type, String elements) {
        assertThat(read(type, elements, FORMATS)).isEqualTo(read(type, elements, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    int32 | "1.234.567","N/A","7" | [1234567,null,7]
                    decimal(9,2) | "1.234,5","1.50",1.5 | ["1234.5","1.50",1.5]
                    boolean | -1,"N/A" | [null,null]
                    date | "31/01/2026",0 | ["2026-01-31",null]
                    timestamp | "2026-01-31 09:30:00" | ["2026-01-31T08:30:00Z"]
                    timestamp | "2026-10-25 02:30" | occurs exactly once in Europe/Zurich
                    """)
    void formatsApplyToAllOtherValues(String type, String elements, String expected) {
        assertThat(read(type, elements, FORMATS)).endsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    decimal(9,3) | "1.500" | true
                    int32 | "1.000" | true
                    int32 | -1 | true
                    date | "2026-01-02" | true
                    date | "1900-01-01" | true
                    time | "01:02:03" | true
                    decimal(9,3) | 1.500,"1.50","0.500","1.500,25"," 7 ","1e3" | false
                    date | "2026-01-31","2026-02-02","31/01/2026" | false
                    time | "01:01:01" | false
                    timestamp | "2026-02-02 09:30Z","2026-01-02T09:30:00+05:00" | false
                    string | "1.500","N/A" | false
                    """)
    void aValueWithTwoMeaningsIsReported(String type, String elements, boolean reported) {
        var _ = read(type, elements, FORMATS);

        assertThat(ambiguous).isEqualTo(reported);
    }

    /** Members are NAME or NAME=SOURCE, and each value is the position of its right member. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    x x2=X                             | x:0 X:1                      | x:0 x2:1
                    x x2=X                             | X:1                          | x2:1
                    x x2=X                             | x2:1 x:0                     | x2:1 x:0
                    user_id a=userId b=userID          | userID:2 userId:1 user_id:0  | b:2 a:1 user_id:0
                    user_id a=userId                   | USERID:9                     | ''
                    total=ttl                          | TTL:0                        | total:0
                    total=ttl                          | ttl:0 Total:9                | total:0
                    total=ttl                          | Total:9                      | ''
                    total=ttl                          | ttl:9 total:0                | total:0
                    old=id id=new_id                   | id:0 new_id:1                | old:0 id:1
                    old=id id=new_id                   | new_id:1                     | id:1
                    a=b b=a                            | a:1 b:0                      | b:1 a:0
                    """)
    void membersAreMatchedLikeColumns(String members, String given, String expected) {
        List<Field> fields = new ArrayList<>();
        for (String member : members.split(" ", -1)) {
            String[] names = member.split("=", -1);
            fields.add(
                    new Field(
                            names[0],
                            names[0],
                            DataType.parse("int32"),
                            false,
                            null,
                            null,
                            List.of(),
                            List.of(),
                            null,
                            names.length > 1 ? names[1] : null,
                            null,
                            null));
        }

        assertThat(read(DataType.struct(fields), object(given), Map.of()))
                .isEqualTo("[" + object(expected) + "]");
    }

    private static String object(String members) {
        return "{" + members.replaceAll("(\\w+):", "\"$1\":").replace(' ', ',') + "}";
    }
}
