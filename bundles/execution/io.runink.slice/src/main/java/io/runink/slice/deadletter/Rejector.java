package io.runink.slice.deadletter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.connector.Malformation;
import io.runink.spi.step.StepRows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Records the rows that one node rejects: the original row, with sensitive values masked, and every
 * rule that it violates.
 */
public final class Rejector {

    private final JsonFactory json = new JsonFactory();
    private final ByteArrayOutputStream recordJson = new ByteArrayOutputStream();
    private final ByteArrayOutputStream violationsJson = new ByteArrayOutputStream();
    private final String step;
    private final MaskedRow masked;
    private final boolean sensitive;
    private final TextRows rows = new TextRows(RowSchema.text(RowSchema.REJECTION));
    private final Counters counters;
    private final BufferAllocator allocator;
    private final Stage target;
    private final @Nullable QualityReport report;
    private final boolean unread;
    private final SortedMap<String, Long> byRule = new TreeMap<>();

    /**
     * Creates a rejector.
     *
     * @param dag the pipeline
     * @param contract the contract of the rejected rows
     * @param counters the counters of the rejecting node
     * @param target the stage that receives the rejections
     * @param report the report that counts violations, or null if the caller counts them
     */
    public Rejector(
            Dag dag,
            Contract contract,
            Counters counters,
            BufferAllocator allocator,
            Stage target,
            @Nullable QualityReport report) {
        this(dag, contract, counters, allocator, target, report, false);
    }

    /**
     * Creates a rejector that can also count its rows as read.
     *
     * @param unread whether the rows are source input that never enters a batch
     */
    public Rejector(
            Dag dag,
            Contract contract,
            Counters counters,
            BufferAllocator allocator,
            Stage target,
            @Nullable QualityReport report,
            boolean unread) {
        this.step = counters.node();
        Contract marked = ColumnLabels.of(dag).marked(step, contract);
        this.masked = new MaskedRow(dag, marked);
        this.sensitive = ColumnMarks.anyPersonal(marked, dag.contracts());
        this.counters = counters;
        this.allocator = allocator;
        this.target = target;
        this.report = report;
        this.unread = unread;
    }

    /** Returns how many rows each rule sent to the dead-letter queue. */
    public SortedMap<String, Long> byRule() {
        return byRule;
    }

    /** Rejects a row of a batch. */
    public void reject(VectorSchemaRoot batch, int row, List<Violation> violations)
            throws IOException {
        recordJson.reset();
        try (JsonGenerator record = json.createGenerator(recordJson)) {
            masked.write(batch, row, record);
        }
        violationsJson.reset();
        try (JsonGenerator into = json.createGenerator(violationsJson)) {
            into.writeStartArray();
            for (Violation violation : violations) {
                count(violation.rule());
                masked.writeViolation(batch, row, violation, into);
            }
            into.writeEndArray();
        }
        add(StepRows.lines(batch).get(row), StepRows.sources(batch).get(row));
    }

    /** Rejects a row that could not be parsed. */
    public void rejectMalformed(
            long position, int source, Malformation malformation, String found, MalformedRow row)
            throws IOException {
        recordJson.reset();
        try (JsonGenerator record = json.createGenerator(recordJson)) {
            (sensitive ? row.hidden() : row).write(record);
        }
        ViolatedRule rule = ViolatedRule.of(malformation.rule(), "", malformation.expected());
        count(rule);
        violationsJson.reset();
        try (JsonGenerator into = json.createGenerator(violationsJson)) {
            into.writeStartArray();
            MaskedRow.write(rule, "", rule.expected(), Optional.of(found), into);
            into.writeEndArray();
        }
        add(position, source);
    }

    /** Buffers the most recently serialized record and violations as a row. */
    private void add(long position, int source) {
        rows.begin(position, source);
        rows.value(0).put(step);
        byte[] record = recordJson.toByteArray();
        rows.value(1).put(record, 0, record.length);
        byte[] list = violationsJson.toByteArray();
        rows.value(2).put(list, 0, list.length);
        rows.end();
        counters.rejected(source, position);
        if (unread) {
            counters.read(1, RowIdentities.of(source, position));
        }
    }

    private void count(ViolatedRule rule) {
        if (rule.action() == Action.QUARANTINE) {
            byRule.merge(rule.id(), 1L, Long::sum);
        }
        if (report != null) {
            report.violated(step, rule.id(), rule.action(), 1);
        }
    }

    /** Returns whether the buffer should be flushed. */
    public boolean full() {
        return rows.full();
    }

    /** Sends the buffered rows to the target. */
    public void flush() throws IOException {
        if (rows.rows() > 0) {
            target.accept(rows.take(allocator));
        }
    }
}
