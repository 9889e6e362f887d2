package io.runink.slice.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.slice.error.SliceError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.util.Text;
import org.junit.jupiter.api.Test;

final class PartitionedRowsTest {

    private final List<String> events = new ArrayList<>();

    private PartitionedRows.Part part(String folder, int number) {
        return new PartitionedRows.Part() {
            @Override
            public void write(VectorSchemaRoot rows) {
                StringBuilder ids = new StringBuilder();
                for (int i = 0; i < rows.getRowCount(); i++) {
                    ids.append(' ').append(rows.getVector("id").getObject(i));
                }
                events.add(folder + number + ids);
            }

            @Override
            public void end() {
                events.add("end " + folder + number);
            }

            @Override
            public void drop() {
                events.add("drop " + folder + number);
            }
        };
    }

    private static void write(PartitionedRows rows, String... days) throws IOException {
        try (BufferAllocator allocator = new RootAllocator();
                IntVector ids = new IntVector("id", allocator);
                VarCharVector names = new VarCharVector("day", allocator)) {
            for (int i = 0; i < days.length; i++) {
                ids.setSafe(i, i);
                names.setSafe(i, new Text(days[i]));
            }
            ids.setValueCount(days.length);
            names.setValueCount(days.length);
            try (VectorSchemaRoot batch = new VectorSchemaRoot(List.of(ids, names))) {
                batch.setRowCount(days.length);
                rows.write(batch);
            }
        }
    }

    @Test
    void fewFilesAreOpenAtATime() throws Exception {
        PartitionedRows rows =
                new PartitionedRows(
                        "out", List.of("day"), new PartitionedRows.Limits(2, 4), this::part);
        write(rows, "a", "b", "a");
        assertThat(rows.parts()).containsExactly(1, 2, 1);
        write(rows, "a");
        assertThat(rows.parts()).containsExactly(1);
        write(rows, "c/d");
        write(rows, "b");
        rows.end();
        assertThat(events)
                .containsExactly(
                        "day=a/1 0 2",
                        "day=b/1 1",
                        "day=a/1 0",
                        "end day=b/1",
                        "day=c%2Fd/1 0",
                        "end day=a/1",
                        "day=b/2 0",
                        "end day=c%2Fd/1",
                        "end day=b/2");
        assertThatThrownBy(() -> write(rows, "a"))
                .hasMessageContaining(SliceError.PARTITIONS_TOO_MANY.code());
    }

    @Test
    void noFolderHasTheNameOfALongValue() {
        PartitionedRows rows =
                new PartitionedRows(
                        "out", List.of("day"), new PartitionedRows.Limits(2, 2), this::part);
        assertThatThrownBy(() -> write(rows, "x".repeat(300)))
                .hasMessageContaining(SliceError.PARTITION_UNFIT.code());
    }
}
