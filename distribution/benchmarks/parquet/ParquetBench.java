package io.runink.connector.parquet;

import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;

/**
 * Measures the single-core cost of writing a nine-column row from Arrow to Parquet: IDs, one of 500
 * codes, a price, a number, an instant, two keyed hashes in hex, a masked constant and a region.
 * The baseline is parquet-java reading the same vectors.
 */
public final class ParquetBench {

    private static final int BATCH_ROWS = 4096;
    private static final int BATCHES = System.getenv("SMOKE") != null ? 1 : 32;

    /** Measures CPU time, which other load on the machine affects least. */
    private static final ThreadMXBean THREAD = ManagementFactory.getThreadMXBean();

    private ParquetBench() {}

    /** A writer implementation. */
    private interface Way {
        /** Writes all batches for the given rounds and returns the bytes written. */
        long write(List<VectorSchemaRoot> batches, int rounds) throws IOException;
    }

    public static void main(String[] arguments) throws IOException {
        int rounds = Integer.getInteger("rounds", 8);
        try (BufferAllocator allocator = new RootAllocator()) {
            SplittableRandom random = new SplittableRandom(1);
            List<VectorSchemaRoot> batches = new ArrayList<>();
            for (int i = 0; i < BATCHES; i++) {
                batches.add(batch(random, allocator));
            }
            Map<String, Way> ways =
                    Map.of(
                            "1 Runink, Snappy",
                            (rows, times) -> runink(rows, times, "0"),
                            "2 Runink, Zstandard",
                            (rows, times) -> runink(rows, times, "1"),
                            "3 parquet-java, Snappy",
                            (rows, times) -> library(rows, times, CompressionCodecName.SNAPPY),
                            "4 parquet-java, uncompressed",
                            (rows, times) ->
                                    library(rows, times, CompressionCodecName.UNCOMPRESSED));
            System.out.println("| writer | ns a row, least and median of 7 | bytes a row |");
            System.out.println("| --- | ---: | ---: |");
            for (String name : ways.keySet().stream().sorted().toList()) {
                if (arguments.length == 0 || name.contains(arguments[0])) {
                    measure(name.substring(2), ways.get(name), batches, rounds);
                }
            }
            batches.forEach(VectorSchemaRoot::close);
        }
    }

    private static void measure(String name, Way way, List<VectorSchemaRoot> batches, int rounds)
            throws IOException {
        long rows = (long) rounds * BATCHES * BATCH_ROWS;
        long bytes = way.write(batches, rounds);
        way.write(batches, rounds);
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            long start = THREAD.getCurrentThreadCpuTime();
            way.write(batches, rounds);
            times.add((THREAD.getCurrentThreadCpuTime() - start) / (double) rows);
        }
        times.sort(null);
        System.out.printf(
                Locale.ROOT,
                "| %s | %.0f / %.0f | %.1f |%n",
                name,
                times.getFirst(),
                times.get(3),
                (double) bytes / rows);
    }

    private static VectorSchemaRoot batch(SplittableRandom random, BufferAllocator allocator) {
        List<FieldVector> columns = new ArrayList<>();
        columns.add(text("trade_id", allocator, random, row -> "T" + hex(random, 16)));
        columns.add(text("symbol", allocator, random, row -> "S" + random.nextInt(100, 600)));
        DecimalVector price = new DecimalVector("price", allocator, 18, 4);
        IntVector quantity = new IntVector("quantity", allocator);
        TimeStampMicroTZVector at = new TimeStampMicroTZVector("timestamp", allocator, "UTC");
        for (int row = 0; row < BATCH_ROWS; row++) {
            price.setSafe(
                    row, new BigDecimal(random.nextInt(100_000, 50_000_000)).movePointLeft(4));
            quantity.setSafe(row, random.nextInt(1, 1_000_000));
            at.setSafe(row, 1_767_225_600_000_000L + random.nextInt(60_000) * 1000L);
        }
        for (FieldVector column : List.of(price, quantity, at)) {
            column.setValueCount(BATCH_ROWS);
            columns.add(column);
        }
        columns.add(text("account", allocator, random, row -> hex(random, 64)));
        columns.add(text("ssn", allocator, random, row -> "***-**-****"));
        columns.add(text("email", allocator, random, row -> hex(random, 64)));
        String[] regions = {"AMER", "EMEA", "APAC", "LATAM", "ANZ"};
        columns.add(text("region", allocator, random, row -> regions[random.nextInt(5)]));
        VectorSchemaRoot root = new VectorSchemaRoot(columns);
        root.setRowCount(BATCH_ROWS);
        return root;
    }

    private static VarCharVector text(
            String name,
            BufferAllocator allocator,
            SplittableRandom random,
            java.util.function.IntFunction<String> value) {
        VarCharVector column = new VarCharVector(name, allocator);
        for (int row = 0; row < BATCH_ROWS; row++) {
            column.setSafe(row, value.apply(row).getBytes(StandardCharsets.US_ASCII));
        }
        column.setValueCount(BATCH_ROWS);
        return column;
    }

    private static String hex(SplittableRandom random, int digits) {
        StringBuilder text = new StringBuilder(digits);
        for (int i = 0; i < digits; i++) {
            text.append(Character.forDigit(random.nextInt(16), 16));
        }
        return text.toString();
    }

    private static long runink(List<VectorSchemaRoot> batches, int rounds, String zstandard)
            throws IOException {
        Counted output = new Counted();
        try (SinkWriter writer =
                new ParquetConnector()
                        .sink(
                                new SinkContext(
                                        "parquet:///dev/null",
                                        output,
                                        Map.of("zstandard", zstandard)))) {
            for (int round = 0; round < rounds; round++) {
                for (VectorSchemaRoot batch : batches) {
                    writer.write(batch);
                }
            }
            writer.prepare(1);
        }
        return output.bytes;
    }

    /** Counts and discards bytes. */
    private static final class Counted extends OutputStream {
        private long bytes;

        @Override
        public void write(int value) {
            bytes++;
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            bytes += length;
        }
    }

    private static long library(
            List<VectorSchemaRoot> batches, int rounds, CompressionCodecName codec)
            throws IOException {
        Counted output = new Counted();
        Rows rows = new Rows();
        try (ParquetWriter<Integer> writer = new Builder(new Nowhere(output), rows).codec(codec)) {
            for (int round = 0; round < rounds; round++) {
                for (VectorSchemaRoot batch : batches) {
                    rows.batch = batch.getFieldVectors();
                    for (int row = 0; row < BATCH_ROWS; row++) {
                        writer.write(row);
                    }
                }
            }
        }
        return output.bytes;
    }

    private static final class Builder extends ParquetWriter.Builder<Integer, Builder> {
        private final Rows rows;

        Builder(OutputFile file, Rows rows) {
            super(file);
            this.rows = rows;
            withConf(new PlainParquetConfiguration());
        }

        ParquetWriter<Integer> codec(CompressionCodecName codec) throws IOException {
            return withCompressionCodec(codec).withRowGroupSize(16L << 20).build();
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        protected WriteSupport<Integer> getWriteSupport(
                org.apache.hadoop.conf.Configuration configuration) {
            return rows;
        }

        @Override
        protected WriteSupport<Integer> getWriteSupport(
                org.apache.parquet.conf.ParquetConfiguration configuration) {
            return rows;
        }
    }

    /** Writes rows by their index in the current batch. */
    private static final class Rows extends WriteSupport<Integer> {
        private static final MessageType SCHEMA =
                MessageTypeParser.parseMessageType(
                        """
                        message schema {
                          optional binary trade_id (UTF8);
                          optional binary symbol (UTF8);
                          optional int64 price (DECIMAL(18,4));
                          optional int32 quantity;
                          optional int64 timestamp (TIMESTAMP_MICROS);
                          optional binary account (UTF8);
                          optional binary ssn (UTF8);
                          optional binary email (UTF8);
                          optional binary region (UTF8);
                        }
                        """);

        private List<FieldVector> batch = List.of();
        private RecordConsumer consumer;

        @Override
        public WriteContext init(org.apache.hadoop.conf.Configuration configuration) {
            return new WriteContext(SCHEMA, Map.of());
        }

        @Override
        public WriteContext init(org.apache.parquet.conf.ParquetConfiguration configuration) {
            return new WriteContext(SCHEMA, Map.of());
        }

        @Override
        public void prepareForWrite(RecordConsumer recordConsumer) {
            consumer = recordConsumer;
        }

        @Override
        public void write(Integer row) {
            consumer.startMessage();
            for (int i = 0; i < batch.size(); i++) {
                String name = SCHEMA.getFieldName(i);
                consumer.startField(name, i);
                switch (batch.get(i)) {
                    case VarCharVector text ->
                            consumer.addBinary(Binary.fromConstantByteArray(text.get(row)));
                    case IntVector numbers -> consumer.addInteger(numbers.get(row));
                    case TimeStampMicroTZVector instants -> consumer.addLong(instants.get(row));
                    case DecimalVector decimals ->
                            consumer.addLong(decimals.getDataBuffer().getLong(row * 16L));
                    default -> throw new IllegalStateException(name);
                }
                consumer.endField(name, i);
            }
            consumer.endMessage();
        }
    }

    private record Nowhere(Counted output) implements OutputFile {
        @Override
        public PositionOutputStream create(long blockSizeHint) {
            return new PositionOutputStream() {
                @Override
                public long getPos() {
                    return output.bytes;
                }

                @Override
                public void write(int value) {
                    output.write(value);
                }

                @Override
                public void write(byte[] from, int offset, int length) {
                    output.write(from, offset, length);
                }
            };
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSizeHint) {
            return create(blockSizeHint);
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }
    }
}
