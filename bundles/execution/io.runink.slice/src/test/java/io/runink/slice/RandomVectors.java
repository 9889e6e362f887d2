package io.runink.slice;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.VectorRows;
import io.runink.spi.connector.ArrowRows;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BitVectorHelper;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A table of random Arrow vectors, including values that Arrow can store but contracts reject. */
final class RandomVectors implements Connector {

    static final String URI = "vectors://db.example.org:5432/shop/items";

    private static final int ROWS = 300;
    private static final long DAY = 86_400_000_000L;
    private static final double[] REALS = {
        Double.NaN,
        Double.POSITIVE_INFINITY,
        Double.NEGATIVE_INFINITY,
        -0.0,
        Double.MIN_VALUE,
        Double.MAX_VALUE,
        Float.MAX_VALUE,
        1e21,
        1e-7
    };
    private static final int[] DAYS = {
        -719_529, -719_528, 2_932_896, 2_932_897, Integer.MIN_VALUE, Integer.MAX_VALUE
    };
    private static final long[] TIMES = {
        -1, 0, DAY - 1, DAY, 5 * DAY, Long.MIN_VALUE, Long.MAX_VALUE
    };

    private final long seed;
    private final boolean typed;

    /** The number of batches that were added as vectors. */
    final AtomicInteger offers = new AtomicInteger();

    /**
     * Creates a table.
     *
     * @param typed whether to accept offers for vectors; the values depend only on the seed
     */
    RandomVectors(long seed, boolean typed) {
        this.seed = seed;
        this.typed = typed;
    }

    @Override
    public String scheme() {
        return "vectors";
    }

    @Override
    public SourceReader source(SourceContext context) {
        Random random = new Random(seed);
        BufferAllocator allocator = new RootAllocator();
        VectorSchemaRoot table =
                VectorRows.batch(
                        context.contract().fields().stream()
                                .map(it -> column(it, random, allocator))
                                .toList(),
                        ROWS);
        ArrowRows rows = new ArrowRows(table.getSchema(), context.columns());
        return new SourceReader() {
            private int next;

            @Override
            public int batchRows() {
                return 77;
            }

            @Override
            public boolean read(RowBatch batch) {
                next = rows.add(table, next, 1, new Counting(batch));
                return next < ROWS;
            }

            @Override
            public long bytesRead() {
                return 0;
            }

            @Override
            public void close() {
                table.close();
                allocator.close();
            }
        };
    }

    /** Returns a column of the field's type or, sometimes, of text or another type. */
    private static FieldVector column(Field field, Random random, BufferAllocator allocator) {
        DataType type =
                switch (random.nextInt(12)) {
                    case 0 -> DataType.parse("string");
                    case 1 -> DataType.parse("int32");
                    case 2 -> DataType.parse("decimal(9,2)");
                    case 3 ->
                            field.name().startsWith("c")
                                    ? DataType.list(DataType.parse("int8"))
                                    : field.type();
                    default -> field.type();
                };
        boolean text = type.kind() == DataType.Kind.STRING;
        FieldVector column = TypedColumns.field(field.name(), type).createVector(allocator);
        try (VarCharVector written = new VarCharVector("", allocator)) {
            written.allocateNew();
            for (int row = 0; row < ROWS; row++) {
                written.setSafe(
                        row,
                        RandomText.of(text ? field.type() : type, random)
                                .getBytes(StandardCharsets.UTF_8));
            }
            written.setValueCount(ROWS);
            TextColumn loaded = new TextColumn();
            loaded.load(written, ROWS);
            TypedColumns.cast(loaded, Lexemes.of(type), column);
        }
        for (int row = 0; row < ROWS; row++) {
            if (random.nextInt(10) == 0) {
                extreme(column, row, random);
            }
            // The value stays in the buffer, where it must be ignored.
            if (random.nextInt(10) == 0) {
                BitVectorHelper.unsetBit(column.getValidityBuffer(), row);
            }
        }
        return column;
    }

    private static void extreme(FieldVector column, int row, Random random) {
        double real = REALS[random.nextInt(REALS.length)];
        int day = DAYS[random.nextInt(DAYS.length)];
        long time = TIMES[random.nextInt(TIMES.length)];
        switch (column) {
            case Float4Vector it -> it.set(row, (float) real);
            case Float8Vector it -> it.set(row, real);
            case DateDayVector it -> it.set(row, day);
            case TimeMicroVector it -> it.set(row, time);
            case TimeStampMicroTZVector it ->
                    it.set(
                            row,
                            Math.abs((long) day) > 3_000_000
                                    ? time
                                    : day * DAY - random.nextInt(2));
            case DecimalVector it -> {
                BigInteger limit =
                        BigInteger.TEN
                                .pow(random.nextBoolean() ? it.getPrecision() : 30)
                                .subtract(BigInteger.valueOf(random.nextInt(2)));
                it.setBigEndian(row, (random.nextBoolean() ? limit : limit.negate()).toByteArray());
            }
            default -> {
                // The other types have no invalid values.
            }
        }
    }

    /** A batch that counts its offers, or withholds them. */
    private final class Counting implements RowBatch {

        private final RowBatch batch;

        Counting(RowBatch batch) {
            this.batch = batch;
        }

        @Override
        public Optional<Vectors> vectors() {
            Optional<Vectors> offer = batch.vectors().filter(_ -> typed);
            offer.ifPresent(_ -> offers.incrementAndGet());
            return offer;
        }

        @Override
        public boolean full() {
            return batch.full();
        }

        @Override
        public void begin(long line) {
            batch.begin(line);
        }

        @Override
        public void set(int column, byte[] utf8, int offset, int length) {
            batch.set(column, utf8, offset, length);
        }

        @Override
        public void setNumber(int column, byte[] utf8, int offset, int length) {
            batch.setNumber(column, utf8, offset, length);
        }

        @Override
        public void setNested(int column, byte[] json, int offset, int length) {
            batch.setNested(column, json, offset, length);
        }

        @Override
        public void end() {
            batch.end();
        }

        @Override
        public void malformed(
                long line, Malformation malformation, String found, byte[] raw, int length) {
            batch.malformed(line, malformation, found, raw, length);
        }
    }
}
