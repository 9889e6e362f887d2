package io.runink.slice.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.parameter.BoundValue;
import io.runink.slice.batch.BatchTransfer;
import io.runink.slice.batch.VectorRows;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.exchange.Exchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.apache.arrow.vector.util.TransferPair;
import org.jspecify.annotations.Nullable;

/**
 * Sends the declared columns of a {@code python} step to its function, and retains each batch until
 * the response arrives. The other columns and the origins never leave the slice. The agent's {@code
 * runink_step.py} describes the protocol.
 */
public final class PythonInput implements WireFormat {

    /** Enough that neither process waits for the other while it handles one batch. */
    private static final int IN_FLIGHT_MAX = 4;

    private static final String ERRORS_DEFAULT = "1000";

    private final PythonStep step;
    private final Map<String, List<String>> parameters;
    private final boolean connects;
    private final List<Field> received;
    private final List<Field> returned;
    private final List<String> bypassing;
    private final OutputStream stream;
    private final WireFormat arrow;
    private final BufferAllocator allocator;
    private final BlockingQueue<VectorSchemaRoot> inFlight =
            new ArrayBlockingQueue<>(IN_FLIGHT_MAX);
    private boolean begun;

    public PythonInput(
            Dag dag,
            Node.Step node,
            Exchange exchange,
            OutputStream stream,
            BufferAllocator allocator) {
        Contract input = dag.contract(node.input());
        Contract output = dag.contract(node.output());
        this.parameters = ((Node.Work.Plug) node.work()).parameters();
        this.step = PythonStep.of(parameters);
        this.connects = !dag.authority(node.name()).hosts().isEmpty();
        // In the order of 'columns', which matters to a model that takes a matrix.
        this.received =
                step.columns().isEmpty()
                        ? input.fields()
                        : step.columns().stream().flatMap(it -> input.field(it).stream()).toList();
        this.bypassing =
                output.fields().stream()
                        .map(Field::name)
                        .filter(it -> step.bypasses(it) && input.field(it).isPresent())
                        .toList();
        this.returned =
                output.fields().stream().filter(it -> !bypassing.contains(it.name())).toList();
        this.stream = stream;
        this.allocator = allocator;
        Schema schema =
                new Schema(
                        received.stream()
                                .map(it -> TypedColumns.field(it.name(), it.type()))
                                .toList());
        this.arrow = WireFormat.arrow(schema, exchange, stream, allocator);
    }

    PythonStep step() {
        return step;
    }

    /** Returns the output columns that come from the function. */
    List<Field> returned() {
        return returned;
    }

    /** Returns the names of the output columns that come from the input. */
    List<String> bypassing() {
        return bypassing;
    }

    /** Removes the oldest batch without a response; returns null if there is none. */
    @Nullable VectorSchemaRoot poll() {
        return inFlight.poll();
    }

    @Override
    public void write(VectorSchemaRoot batch) throws IOException {
        int rows = batch.getRowCount();
        if (rows == 0) {
            return;
        }
        begin();
        List<FieldVector> columns =
                received.stream()
                        .map(it -> shared(batch.getVector(it.name()), 0, rows, allocator))
                        .toList();
        try (VectorSchemaRoot declared = VectorRows.batch(columns, rows)) {
            if (!step.whole()) {
                inFlight.put(BatchTransfer.moved(batch, allocator));
            }
            arrow.write(declared);
            stream.flush();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void end() throws IOException {
        begin();
        arrow.end();
    }

    /** Returns a range of a column that shares its buffers. */
    static FieldVector shared(FieldVector column, int from, int rows, BufferAllocator allocator) {
        TransferPair pair = column.getTransferPair(column.getField(), allocator);
        pair.splitAndTransfer(from, rows);
        return (FieldVector) pair.getTo();
    }

    private void begin() throws IOException {
        if (begun) {
            return;
        }
        begun = true;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(line)) {
            json.writeStartObject();
            fields("inputs", received, json);
            fields("outputs", returned, json);
            texts("passed", bypassing, json);
            json.writeBooleanField("whole", step.whole());
            // A second call could repeat an effect in an external system.
            json.writeBooleanField("once", connects);
            json.writeNumberField("batch", number("batch", "0"));
            json.writeNumberField("errors", number("errors", ERRORS_DEFAULT));
            json.writeObjectFieldStart("parameters");
            for (BoundValue value : BoundValue.in(parameters).values()) {
                texts(value.name(), List.of(value.type(), value.text()), json);
            }
            json.writeEndObject();
            json.writeEndObject();
        }
        line.write('\n');
        line.writeTo(stream);
    }

    private long number(String name, String standard) {
        return Long.parseLong(parameters.getOrDefault(name, List.of(standard)).getFirst());
    }

    private static void texts(String name, List<String> texts, JsonGenerator json)
            throws IOException {
        json.writeFieldName(name);
        json.writeArray(texts.toArray(String[]::new), 0, texts.size());
    }

    private static void fields(String name, List<Field> fields, JsonGenerator json)
            throws IOException {
        json.writeObjectFieldStart(name);
        for (Field field : fields) {
            type(field.name(), field.type(), json);
        }
        json.writeEndObject();
    }

    private static void type(String name, DataType type, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("kind", type.kind().name().toLowerCase(Locale.ROOT));
        json.writeNumberField("precision", type.precision());
        json.writeNumberField("scale", type.scale());
        fields("fields", type.fields(), json);
        if (type.element() != null) {
            type("element", type.element(), json);
        }
        json.writeEndObject();
    }
}
