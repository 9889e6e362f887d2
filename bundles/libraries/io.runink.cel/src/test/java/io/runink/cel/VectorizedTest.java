package io.runink.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.SmallIntVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

/** Conditions that are evaluated for a whole batch agree with evaluation row by row. */
final class VectorizedTest {

    private static final List<String> SIGNS = List.of("==", "!=", "<", "<=", ">", ">=");

    private static final Map<String, DataType> TYPES =
            Map.of(
                    "n", DataType.parse("int16"),
                    "d", DataType.decimal(38, 2),
                    "f", DataType.parse("float32"),
                    "t", DataType.parse("timestamp"),
                    "s", DataType.parse("string"),
                    "b", DataType.parse("boolean"));

    private static final Map<String, List<String>> CONSTANTS =
            Map.of(
                    "n", List.of("0", "-1", "2", "40000"),
                    "d", List.of("0", "-1", "0.01", "0.015", "-0.015", "decimal('0.02')"),
                    "f", List.of("0", "-0.0", "0.1", "-2.5", "1e300"),
                    "t",
                            List.of(
                                    "timestamp('1970-01-01T00:00:00Z')",
                                    "timestamp('1969-12-31T23:59:59.999999Z')"));

    private static final List<String> OTHERS =
            List.of(
                    "s == 'a'",
                    "s != ''",
                    "s in ['ab', 'é']",
                    "n in [1, -2]",
                    "b",
                    "has(s)",
                    "d == null",
                    "f != null");

    private static final int ROWS = 70;

    @Test
    void randomConditionsGiveTheSameThreeValuedResults() {
        Random random = new Random(1);
        try (BufferAllocator allocator = new RootAllocator();
                VectorSchemaRoot rows = rows(random, allocator)) {
            for (int i = 0; i < 500; i++) {
                String text = condition(random, i % 3);
                CelExpression whole = CelExpression.compile(text, TYPES);
                CelExpression single =
                        CelExpression.compile("(" + text + ") ? true : false", TYPES);
                assertThat(whole.infallible()).as(text).isTrue();
                assertThat(single.infallible()).isFalse();
                Evaluation found = whole.over(rows::getVector);
                Evaluation expected = single.over(rows::getVector);
                for (int row = 0; row < ROWS; row++) {
                    assertThat(found.value(row)).as(text).isEqualTo(expected.value(row));
                }
            }
        }
    }

    private static String condition(Random random, int depth) {
        if (depth > 0) {
            return "%s(%s %s %s)"
                    .formatted(
                            any(List.of("", "!"), random),
                            condition(random, depth - 1),
                            any(List.of("&&", "||"), random),
                            condition(random, depth - 1));
        }
        if (random.nextInt(4) == 0) {
            return any(OTHERS, random);
        }
        String column = any(List.of("n", "d", "f", "t"), random);
        String constant = any(Objects.requireNonNull(CONSTANTS.get(column)), random);
        String sign = " " + any(SIGNS, random) + " ";
        return random.nextBoolean() ? column + sign + constant : constant + sign + column;
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static VectorSchemaRoot rows(Random random, BufferAllocator allocator) {
        SmallIntVector n = new SmallIntVector("n", allocator);
        DecimalVector d = new DecimalVector("d", allocator, 38, 2);
        Float4Vector f = new Float4Vector("f", allocator);
        TimeStampMicroTZVector t = new TimeStampMicroTZVector("t", allocator, "UTC");
        VarCharVector s = new VarCharVector("s", allocator);
        BitVector b = new BitVector("b", allocator);
        for (int row = 0; row < ROWS; row++) {
            n.setSafe(row, random.nextInt(7) - 3);
            d.setSafe(
                    row,
                    BigDecimal.valueOf(random.nextInt(7) - 3, random.nextInt(4) == 0 ? -30 : 2)
                            .setScale(2));
            f.setSafe(
                    row,
                    any(List.of(0f, -0f, 0.1f, -2.5f, Float.NaN, Float.NEGATIVE_INFINITY), random));
            t.setSafe(row, random.nextInt(5) - 2);
            s.setSafe(
                    row,
                    any(List.of("", "a", "b", "ab", "é"), random).getBytes(StandardCharsets.UTF_8));
            b.setSafe(row, random.nextInt(2));
        }
        VectorSchemaRoot rows = VectorSchemaRoot.of(n, d, f, t, s, b);
        rows.setRowCount(ROWS);
        for (FieldVector column : rows.getFieldVectors()) {
            random.ints(10, 0, ROWS).forEach(column::setNull);
        }
        return rows;
    }
}
