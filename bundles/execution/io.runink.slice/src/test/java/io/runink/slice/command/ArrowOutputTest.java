package io.runink.slice.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.Fixture;
import io.runink.slice.host.FileScratch;
import io.runink.slice.host.GrantedSpill;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.LargeVarBinaryVector;
import org.apache.arrow.vector.LargeVarCharVector;
import org.apache.arrow.vector.NullVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeStampMilliTZVector;
import org.apache.arrow.vector.UInt8Vector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ViewVarBinaryVector;
import org.apache.arrow.vector.ViewVarCharVector;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.complex.impl.UnionListWriter;
import org.apache.arrow.vector.dictionary.Dictionary;
import org.apache.arrow.vector.dictionary.DictionaryProvider.MapDictionaryProvider;
import org.apache.arrow.vector.ipc.ArrowStreamWriter;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.DictionaryEncoding;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests streams as pandas, Polars and others write them, which differ from Runink's. */
final class ArrowOutputTest {

    private static final String LONG = "more than fits into a view";

    @TempDir Path folder;

    private static final DictionaryEncoding KINDS = new DictionaryEncoding(1, false, null);

    private final BufferAllocator program = new RootAllocator();

    private static Contract contract(String... namesAndTypes) {
        List<Field> fields = new ArrayList<>();
        for (int i = 0; i < namesAndTypes.length; i += 2) {
            fields.add(Fixture.field(namesAndTypes[i], namesAndTypes[i + 1], false, null, null));
        }
        return Fixture.contract("Any", fields, List.of());
    }

    /** One batch of some columns. */
    private byte[] stream(int rows, FieldVector... columns) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (FieldVector column : columns) {
            column.setValueCount(rows);
        }
        VarCharVector kinds = word();
        kinds.setValueCount(1);
        try (VectorSchemaRoot root = new VectorSchemaRoot(List.of(columns));
                ArrowStreamWriter writer =
                        new ArrowStreamWriter(
                                root,
                                new MapDictionaryProvider(new Dictionary(kinds, KINDS)),
                                Channels.newChannel(out))) {
            root.setRowCount(rows);
            writer.start();
            writer.writeBatch();
            writer.end();
        }
        return out.toByteArray();
    }

    private ArrowOutput answer(Contract contract, byte[] stream, BufferAllocator allocator)
            throws IOException {
        return new ArrowOutput(
                "run",
                contract,
                contract.fields(),
                new ByteArrayInputStream(stream),
                new RowOrigin("run", 0, Set.of(0)),
                new GrantedSpill(new FileScratch(folder.resolve("scratch")), 1L << 30),
                allocator);
    }

    /** All rows, as text. */
    private List<List<@Nullable String>> read(Contract contract, byte[] stream) throws IOException {
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (BufferAllocator allocator = new RootAllocator(80 << 20)) {
            ArrowOutput answer = answer(contract, stream, allocator);
            VectorSchemaRoot batch = answer.next();
            while (batch != null) {
                for (int row = 0; row < batch.getRowCount(); row++) {
                    List<@Nullable String> values = new ArrayList<>();
                    for (int i = 0; i < contract.fields().size(); i++) {
                        Object value = batch.getVector(i).getObject(row);
                        values.add(value == null ? null : value.toString());
                    }
                    rows.add(values);
                }
                batch.close();
                batch = answer.next();
            }
        }
        return rows;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void textOfEveryLayoutIsRead() throws IOException {
        LargeVarCharVector large = new LargeVarCharVector("large", program);
        ViewVarCharVector view = new ViewVarCharVector("view", program);
        LargeVarBinaryVector wide = new LargeVarBinaryVector("wide", program);
        ViewVarBinaryVector seen = new ViewVarBinaryVector("seen", program);
        for (int row = 0; row < 3; row += 2) {
            String text = row == 0 ? "\u00e9" : LONG;
            large.setSafe(row, utf8(text));
            view.setSafe(row, utf8(text));
            wide.setSafe(row, utf8("a"));
            seen.setSafe(row, utf8("b"));
        }
        Contract contract =
                contract("large", "string", "view", "string", "wide", "bytes", "seen", "bytes");
        assertThat(read(contract, stream(3, large, view, wide, seen)))
                .containsExactly(
                        List.of("\u00e9", "\u00e9", "YQ==", "Yg=="),
                        Arrays.asList(null, null, null, null),
                        List.of(LONG, LONG, "YQ==", "Yg=="));
    }

    @Test
    void numbersAndTimesOfOtherWidthsAreRead() throws IOException {
        Float8Vector gaps = new Float8Vector("gaps", program);
        gaps.setSafe(0, 5);
        gaps.setSafe(1, 0x1p53);
        UInt8Vector unsigned = new UInt8Vector("unsigned", program);
        unsigned.setSafe(0, -1);
        DecimalVector money = new DecimalVector("money", program, 3, 2);
        money.setSafe(0, new BigDecimal("-1.50"));
        TimeNanoVector time = new TimeNanoVector("hour", program);
        time.setSafe(0, 3_600_000_001_000L);
        TimeStampMilliTZVector instant = new TimeStampMilliTZVector("at", program, "Asia/Tokyo");
        instant.setSafe(0, -1);
        NullVector none = new NullVector("none");
        Contract contract =
                contract(
                        "gaps",
                        "int64",
                        "unsigned",
                        "int64",
                        "money",
                        "decimal(9,2)",
                        "hour",
                        "time",
                        "at",
                        "timestamp",
                        "none",
                        "string");
        assertThat(read(contract, stream(2, gaps, unsigned, money, time, instant, none)))
                .containsExactly(
                        Arrays.asList(
                                "5",
                                "18446744073709551615",
                                "-1.50",
                                "01:00:00.000001",
                                "1969-12-31T23:59:59.999Z",
                                null),
                        // The number may be inexact, so its type check rejects the row.
                        Arrays.asList("9.007199254740992E15", null, null, null, null, null));
    }

    private ListVector list(int rows) {
        ListVector list = ListVector.empty("tags", program);
        UnionListWriter writer = list.getWriter();
        for (int row = 0; row < rows; row++) {
            writer.setPosition(row);
            writer.startList();
            writer.writeInt(row);
            writer.endList();
        }
        return list;
    }

    /** Returns the indexes of a categorical column as pandas writes them. */
    private IntVector places() {
        IntVector places =
                new IntVector(
                        "kind", new FieldType(true, new ArrowType.Int(32, true), KINDS), program);
        places.setSafe(0, 0);
        return places;
    }

    private VarCharVector word() {
        VarCharVector word = new VarCharVector("word", program);
        word.setSafe(0, utf8("a"));
        return word;
    }

    @Test
    void columnsThatNobodyWantsMayBeOfAnyType() throws IOException {
        ViewVarCharVector view = new ViewVarCharVector("view", program);
        view.setSafe(0, utf8(LONG));
        assertThat(read(contract("word", "string"), stream(1, list(1), places(), view, word())))
                .containsExactly(List.of("a"));
    }

    @Test
    void whatCannotBeReadIsNamed() throws IOException {
        byte[] list = stream(1, list(1));
        assertThatThrownBy(() -> read(contract("tags", "string"), list))
                .hasMessageStartingWith("RNK-SLICE-027")
                .hasMessageContaining("column 'tags' as List");
        byte[] kinds = stream(1, places());
        assertThatThrownBy(() -> read(contract("kind", "string"), kinds))
                .hasMessageContaining("column 'kind' as a dictionary");
        byte[] print = utf8("Hello, this is no Arrow at all");
        assertThatThrownBy(() -> read(contract("word", "string"), print))
                .hasMessageStartingWith("RNK-SLICE-027")
                .hasMessageContaining("data that is not an Arrow stream");
    }

    @Test
    void aBatchOfAnyLengthGoesOnInSmallOnes() throws IOException {
        int count = 3_000_000;
        BigIntVector id = new BigIntVector("id", program);
        LargeVarCharVector text = new LargeVarCharVector("text", program);
        id.allocateNew(count);
        text.allocateNew(20L * count, count);
        for (int row = 0; row < count; row++) {
            id.set(row, row);
            text.set(row, utf8("row " + row));
        }
        byte[] stream = stream(count, id, text);
        assertThat(stream.length).isGreaterThan(60 << 20);
        try (BufferAllocator allocator = new RootAllocator(8 << 20)) {
            ArrowOutput answer =
                    answer(contract("text", "string", "id", "int64"), stream, allocator);
            VectorSchemaRoot batch = answer.next();
            int row = 0;
            while (batch != null) {
                for (int i = 0; i < batch.getRowCount(); i++) {
                    if (!String.valueOf(batch.getVector(0).getObject(i)).equals("row " + row)
                            || !String.valueOf(batch.getVector(1).getObject(i)).equals("" + row)) {
                        throw new AssertionError("row " + row);
                    }
                    row++;
                }
                batch.close();
                batch = answer.next();
            }
            assertThat(row).isEqualTo(count);
        }
    }

    @Test
    void damagedBytesNeverLeaveTheirBuffers() throws IOException {
        ViewVarCharVector view = new ViewVarCharVector("view", program);
        view.setSafe(0, utf8(LONG));
        view.setSafe(1, utf8("short"));
        Contract contract = contract("view", "string", "word", "string");
        byte[] whole = stream(2, list(2), view, word());
        Random random = new Random(11);
        for (int i = 0; i < 3000; i++) {
            byte[] damaged = whole.clone();
            for (int hit = 0; hit < 3; hit++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            try (BufferAllocator allocator = new RootAllocator(1 << 20)) {
                ArrowOutput answer = answer(contract, damaged, allocator);
                VectorSchemaRoot batch = answer.next();
                while (batch != null) {
                    batch.close();
                    batch = answer.next();
                }
            } catch (IOException | OutOfMemoryException e) {
                assertThat(e).isNotNull();
            } catch (RuninkException e) {
                assertThat(e).hasMessageStartingWith("RNK-SLICE-");
            } catch (IllegalStateException e) {
                // The memory of a failed response is released when its process exits.
                assertThat(e).hasMessageContaining("leaked");
            }
        }
    }

    @Test
    void textThatIsNotUtf8FailsTheRunInEveryLayout() throws IOException {
        for (String text : List.of("caf\u00e9", LONG + "\u00ed\u00a0\u0080")) {
            byte[] latin1 = text.getBytes(StandardCharsets.ISO_8859_1);
            VarCharVector plain = new VarCharVector("word", program);
            plain.setSafe(0, latin1);
            ViewVarCharVector view = new ViewVarCharVector("word", program);
            view.setSafe(0, latin1);
            for (byte[] stream : List.of(stream(1, plain), stream(1, view))) {
                assertThatThrownBy(() -> read(contract("word", "string"), stream))
                        .hasMessageStartingWith("RNK-SLICE-027")
                        .hasMessageContaining("not valid UTF-8");
            }
        }
    }
}
