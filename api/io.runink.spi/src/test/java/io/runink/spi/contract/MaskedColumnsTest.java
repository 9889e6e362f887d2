package io.runink.spi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.spi.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MaskedColumnsTest {

    private static final Secrets KEY =
            name -> ("the secret " + name + " of sixteen bytes").getBytes(StandardCharsets.UTF_8);

    /** Returns the masked values of a column as strings. */
    private static List<@Nullable String> masked(
            String type, Masking masking, @Nullable String to, @Nullable String... values) {
        DataType of = DataType.parse(type);
        try (BufferAllocator allocator = new RootAllocator()) {
            ColumnMask mask = ColumnMask.of(of, masking, "people", to, KEY);
            try (FieldVector vector =
                    new MaskedColumns(allocator)
                            .mask(column(of, allocator, values), mask, values.length)) {
                List<@Nullable String> texts = new ArrayList<>();
                ValueText text = new ValueText();
                for (int row = 0; row < values.length; row++) {
                    if (vector.isNull(row)) {
                        texts.add(null);
                    } else {
                        text.load(vector, row);
                        texts.add(
                                new String(text.bytes(), 0, text.length(), StandardCharsets.UTF_8));
                    }
                }
                return texts;
            }
        }
    }

    private static FieldVector column(
            DataType type, BufferAllocator allocator, @Nullable String... values) {
        FieldVector typed = TypedColumns.field("value", type).createVector(allocator);
        try (VarCharVector column =
                (VarCharVector) TypedColumns.textField("value").createVector(allocator)) {
            column.allocateNew(1, values.length);
            for (int i = 0; i < values.length; i++) {
                String value = values[i];
                if (value != null) {
                    column.setSafe(i, value.getBytes(StandardCharsets.UTF_8));
                }
            }
            column.setValueCount(values.length);
            TextColumn text = new TextColumn();
            text.load(column, values.length);
            TypedColumns.cast(text, Lexemes.of(type), typed);
        }
        return typed;
    }

    @Test
    void nullLeavesNothingOfAnyType() {
        for (String type : List.of("string", "int32", "date", "decimal(9,2)", "boolean")) {
            String value =
                    type.equals("date") ? "2026-05-17" : type.equals("boolean") ? "true" : "7";
            assertThat(masked(type, Masking.NULL, null, value, null)).containsExactly(null, null);
        }
    }

    @Test
    void generalizedValuesKeepWhatIsAskedForOrTheStandard() {
        assertThat(masked("date", Masking.GENERALIZE, null, "2026-05-17", null, "1969-12-31"))
                .containsExactly("2026-05-01", null, "1969-12-01");
        assertThat(masked("date", Masking.GENERALIZE, "year", "2026-05-17"))
                .containsExactly("2026-01-01");
        assertThat(masked("timestamp", Masking.GENERALIZE, null, "1969-12-31T23:59:59Z"))
                .containsExactly("1969-12-01T00:00:00Z");
        assertThat(masked("int8", Masking.GENERALIZE, null, "-128", "9", "10", "127"))
                .containsExactly("-120", "0", "10", "120");
        assertThat(masked("int64", Masking.GENERALIZE, "1000", "12345")).containsExactly("12000");
        assertThat(masked("int16", Masking.GENERALIZE, null, "-19")).containsExactly("-10");
        assertThat(masked("int32", Masking.GENERALIZE, "5", "43")).containsExactly("40");
        assertThat(masked("decimal(9,2)", Masking.GENERALIZE, "100", "1234.56", "-0.99"))
                .containsExactly("1200.00", "0.00");
        assertThat(masked("float64", Masking.GENERALIZE, null, "39.9", "0.5"))
                .containsExactly("30.0", "0.0");
        assertThat(masked("float32", Masking.GENERALIZE, null, "39.9")).containsExactly("30.0");
        assertThat(masked("string", Masking.GENERALIZE, null, "80331", null, "D", "éèêx"))
                .containsExactly("803", null, "D", "éèê");
        assertThat(masked("boolean", Masking.GENERALIZE, null, "true"))
                .containsExactly((String) null);
    }

    @Test
    void whatCannotBeKeptOfATypeIsRefused() {
        assertThatThrownBy(() -> masked("date", Masking.GENERALIZE, "week", "2026-05-17"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("cannot be generalized to 'week', expected month or year");
        for (String to : List.of("0", "-1", "1.5", "ten", "")) {
            assertThatThrownBy(() -> masked("int32", Masking.GENERALIZE, to, "1"))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** Masks masked values, because a column may arrive masked on one of several paths. */
    @Test
    void onlyPseudonymsChangeWhenMaskedAgain() {
        for (Masking masking : Masking.values()) {
            String once = masked("string", masking, null, "4111111111111111").getFirst();
            String twice = masked("string", masking, null, once).getFirst();
            if (masking == Masking.PSEUDONYM) {
                assertThat(twice).isNotEqualTo(once);
            } else {
                assertThat(twice).isEqualTo(once);
            }
        }
    }

    /** Tokens are longer than their input, so the batch buffer must grow. */
    @Test
    void tokensOfManyRowsStayApart() {
        @Nullable String[] values = new @Nullable String[3000];
        Arrays.setAll(values, Integer::toString);
        values[7] = null;
        List<@Nullable String> tokens = masked("string", Masking.TOKENIZE, null, values);
        Tokens key = new Tokens(KEY.open("people"));
        for (int i = 0; i < values.length; i++) {
            String token = tokens.get(i);
            String value = values[i];
            assertThat(token == null).isEqualTo(value == null);
            if (token != null && value != null) {
                assertThat(key.open(token.getBytes(StandardCharsets.US_ASCII)))
                        .contains(value.getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    /** Few values repeat in the largest set, where slots collide and the search ends early. */
    @Test
    void repeatedValuesAreMaskedAndCheckedLikeSingleOnes() {
        for (int distinct : List.of(3, 900, 100_000)) {
            @Nullable String[] values =
                    new Random(distinct)
                            .ints(3_000, 0, distinct)
                            .mapToObj(it ->
                                    it % 7 == 0
                                            ? null
                                            : Integer.toString(it).repeat(it % 5 == 1 ? 0 : 2))
                            .toArray(String[]::new);
            for (Masking masking : List.of(Masking.PSEUDONYM, Masking.TOKENIZE)) {
                List<@Nullable String> together = masked("string", masking, null, values);
                for (int row = 0; row < values.length; row += 23) {
                    assertThat(together.get(row))
                            .isEqualTo(masked("string", masking, null, values[row]).getFirst());
                }
            }
            assertOddValuesAreReported(values);
        }
    }

    private static void assertOddValuesAreReported(@Nullable String[] values) {
        try (BufferAllocator allocator = new RootAllocator();
                FieldVector vector = column(DataType.parse("string"), allocator, values)) {
            TextColumn text = new TextColumn();
            text.load((VarCharVector) vector, values.length);
            IntPredicate even = row -> text.string(row).matches(".*[02468]");
            List<Integer> reported = new ArrayList<>();

            text.check(even, reported::add);

            assertThat(reported)
                    .isNotEmpty()
                    .isEqualTo(
                            IntStream.range(0, values.length)
                                    .filter(row -> values[row] != null && !even.test(row))
                                    .boxed()
                                    .toList());
        }
    }
}
