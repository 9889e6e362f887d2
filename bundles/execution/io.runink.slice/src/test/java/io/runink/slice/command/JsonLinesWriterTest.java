package io.runink.slice.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.spi.contract.TypedColumns;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.Test;

final class JsonLinesWriterTest {

    @Test
    void aRowIsOneLineOfJsonWhateverIsInIt() throws IOException {
        Schema schema =
                new Schema(
                        List.of(
                                TypedColumns.field("r", DataType.of(DataType.Kind.FLOAT64)),
                                TypedColumns.field(
                                        "tags", DataType.list(DataType.of(DataType.Kind.STRING)))));
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        try (BufferAllocator allocator = new RootAllocator(1 << 20);
                VectorSchemaRoot rows = VectorSchemaRoot.create(schema, allocator)) {
            Float8Vector reals = (Float8Vector) rows.getVector(0);
            VarCharVector tags = (VarCharVector) rows.getVector(1);
            List<Double> values = List.of(12345678.0, Double.NaN, Double.NEGATIVE_INFINITY);
            for (int i = 0; i < values.size(); i++) {
                reals.setSafe(i, values.get(i));
                tags.setSafe(i, "[\r\n\"a\\n\"\n]".getBytes(StandardCharsets.UTF_8));
            }
            rows.setRowCount(values.size());
            new JsonLinesWriter(schema).write(rows, lines);
        }
        assertThat(lines.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "{\"r\":12345678.0,\"tags\":[  \"a\\n\" ]}",
                        "{\"r\":\"NaN\",\"tags\":[  \"a\\n\" ]}",
                        "{\"r\":\"-Infinity\",\"tags\":[  \"a\\n\" ]}");
    }
}
