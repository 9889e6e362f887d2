package io.runink.slice.validation;

import io.runink.api.contract.Contract;
import io.runink.slice.batch.TextRows;
import io.runink.slice.error.Failures;
import io.runink.spi.contract.Check;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Enforces a contract. Batches are validated in parallel, with one thread per CPU of the slice. The
 * remaining work runs in arrival order: keyed rules, the actions of violated rules, and dataset
 * rules on the accepted rows.
 */
public final class Enforcement {

    /** The limit on data under validation at once: four full batches, or one larger row. */
    private static final long PENDING_BYTES_MAX = 4L * TextRows.BATCH_BYTES_MAX;

    private final Schema schema;
    private final List<BatchValidator> validators;
    private final Deque<BatchValidator> idle;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final RuleActions actions;
    private final DatasetRules dataset;
    private final KeptRows remaining;
    private long pendingBytes;

    /** A batch whose validation is queued, running or complete. */
    private record Pending(FutureTask<ValidatedBatch> task, long bytes) {}

    /**
     * Creates the enforcement of one contract at one node.
     *
     * @param validators one validator, or one more than there are CPUs, so that no CPU is idle
     */
    public Enforcement(
            Contract contract,
            List<BatchValidator> validators,
            RuleActions actions,
            DatasetRules dataset,
            BufferAllocator allocator) {
        this.schema = StepRows.schema(contract);
        this.validators = List.copyOf(validators);
        this.idle = new ArrayDeque<>(validators);
        this.actions = actions;
        this.dataset = dataset;
        this.remaining = new KeptRows(allocator);
    }

    /** Returns the number of validators needed to use the slice's CPUs. */
    public static int validators() {
        int processors = Runtime.getRuntime().availableProcessors();
        return processors == 1 ? 1 : processors + 1;
    }

    /** Returns whether {@link #next} must be called before another batch can be added. */
    public boolean full() {
        return idle.isEmpty() || pendingBytes > PENDING_BYTES_MAX;
    }

    /** Returns whether no batches are pending. */
    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Adds a batch in which each column is either typed or text. */
    public void add(VectorSchemaRoot came) {
        BatchValidator validator = idle.removeFirst();
        long bytes = came.getFieldVectors().stream().mapToLong(FieldVector::getBufferSize).sum();
        pendingBytes += bytes;
        FutureTask<ValidatedBatch> task = new FutureTask<>(() -> validator.validate(came));
        pending.addLast(new Pending(task, bytes));
        if (validators.size() > 1) {
            // The pool has one thread fewer than there are CPUs; this thread also validates.
            ForkJoinPool.commonPool().execute(task);
        }
    }

    /** Returns the accepted rows of the oldest pending batch, with typed columns. */
    public VectorSchemaRoot next() throws IOException {
        Pending first = pending.removeFirst();
        // Does nothing if another thread has already started the task.
        first.task().run();
        for (Pending other : pending) {
            if (first.task().isDone()) {
                break;
            }
            other.task().run();
        }
        ValidatedBatch validated = result(first.task());
        pendingBytes -= first.bytes();
        idle.addLast(validated.validator());
        return apply(validated);
    }

    private static ValidatedBatch result(FutureTask<ValidatedBatch> task) throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            throw Failures.rethrown(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private VectorSchemaRoot apply(ValidatedBatch validated) throws IOException {
        boolean done = false;
        try {
            boolean[] rejected = null;
            if (validated.rows() > 0) {
                validated.validator().validateKeys(validated);
                rejected = actions.apply(validated.batch(), validated.violations());
            }
            VectorSchemaRoot remaining =
                    rejected == null ? whole(validated) : part(validated, rejected);
            done = true;
            return remaining;
        } finally {
            if (!done) {
                validated.close();
            }
        }
    }

    /** Returns the whole batch with typed columns. */
    private VectorSchemaRoot whole(ValidatedBatch validated) {
        if (validated.rows() > 0) {
            dataset.look(validated.view(null));
        }
        validated.release();
        return new VectorSchemaRoot(schema, validated.columns(), validated.rows());
    }

    /** Returns the accepted rows with typed columns. */
    private VectorSchemaRoot part(ValidatedBatch validated, boolean[] rejected) {
        if (!dataset.isEmpty()) {
            look(validated, rejected);
        }
        VectorSchemaRoot rest = remaining.keep(schema, validated.columns(), rejected);
        validated.close();
        return rest;
    }

    private void look(ValidatedBatch validated, boolean[] rejected) {
        List<FieldVector> all = validated.originals();
        try (VectorSchemaRoot originals = part(all, rejected);
                VectorSchemaRoot typed = part(validated.typed(all.size()), rejected)) {
            if (originals.getRowCount() > 0) {
                dataset.look(validated.view(originals, typed));
            }
        }
    }

    private VectorSchemaRoot part(List<FieldVector> columns, boolean[] rejected) {
        Schema of = new Schema(columns.stream().map(FieldVector::getField).toList());
        return remaining.keep(of, columns, rejected);
    }

    /** Reports the final results, decides the dataset rules, and closes the checks. */
    public void end() {
        actions.end(
                rule -> validators.stream().mapToLong(validator -> validator.nanos(rule)).sum());
        dataset.conclude();
        // Validators share some checks, which must be closed only once.
        Set<Check> checks = Collections.newSetFromMap(new IdentityHashMap<>());
        validators.forEach(validator -> checks.addAll(validator.checks()));
        checks.forEach(Check::close);
    }
}
