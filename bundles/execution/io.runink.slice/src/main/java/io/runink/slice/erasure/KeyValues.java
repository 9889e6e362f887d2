package io.runink.slice.erasure;

import io.runink.api.contract.Field;
import io.runink.api.plan.ErasureWork;
import io.runink.spi.contract.ColumnMask;
import io.runink.spi.contract.MaskedColumns;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.secret.Secrets;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;

/** Computes the values that a person's key has in the columns of a table. */
record KeyValues(Secrets secrets, BufferAllocator allocator) {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,76}(\\.[0-9]{1,76})?");

    /** Returns the values; none for a column whose type cannot have the key. */
    List<KeyValue> of(String person, List<ErasureWork.Key> keys) {
        List<KeyValue> values = new ArrayList<>();
        for (ErasureWork.Key key : keys) {
            Field column = key.column();
            text(person, column)
                    .ifPresent(it -> values.add(new KeyValue(column, it, key.ignoreCase())));
            // A mask preserves differences in case, so only the usual spellings can be found.
            List<String> spellings =
                    key.ignoreCase()
                            ? List.of(
                                    person,
                                    person.toLowerCase(Locale.ROOT),
                                    person.toUpperCase(Locale.ROOT))
                            : List.of(person);
            for (List<ErasureWork.Mask> form : key.forms()) {
                spellings.forEach(
                        it -> values.add(new KeyValue(column, masked(it, column, form), false)));
            }
        }
        return values.stream().distinct().toList();
    }

    private static Optional<String> text(String person, Field column) {
        Optional<BigDecimal> number =
                Optional.of(person)
                        .filter(NUMBER.asMatchPredicate())
                        .map(it -> new BigDecimal(it).stripTrailingZeros());
        return switch (column.type().kind()) {
            case INT8 -> integer(number, Byte.SIZE);
            case INT16 -> integer(number, Short.SIZE);
            case INT32 -> integer(number, Integer.SIZE);
            case INT64 -> integer(number, Long.SIZE);
            case DECIMAL ->
                    number.filter(it -> it.scale() <= column.type().scale())
                            .map(BigDecimal::toPlainString);
            default -> Optional.of(person);
        };
    }

    private static Optional<String> integer(Optional<BigDecimal> number, int bits) {
        return number.filter(it -> it.scale() <= 0 && it.toBigInteger().bitLength() < bits)
                .map(BigDecimal::toPlainString);
    }

    private String masked(String clear, Field column, List<ErasureWork.Mask> form) {
        String text = clear;
        for (ErasureWork.Mask mask : form) {
            text =
                    masked(
                            text,
                            ColumnMask.of(
                                    column.type(), mask.masking(), mask.secret(), null, secrets));
        }
        return text;
    }

    private String masked(String text, ColumnMask how) {
        VarCharVector clear = new VarCharVector("", allocator);
        clear.setSafe(0, text.getBytes(StandardCharsets.UTF_8));
        clear.setValueCount(1);
        try (FieldVector masked = new MaskedColumns(allocator).mask(clear, how, 1)) {
            return String.valueOf(masked.getObject(0));
        }
    }
}
