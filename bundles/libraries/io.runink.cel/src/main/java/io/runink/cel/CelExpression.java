package io.runink.cel;

import io.runink.api.contract.DataType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/**
 * A Common Expression Language expression, type-checked against the available columns. It is
 * immutable and deterministic.
 *
 * <p>Depending on {@link #type()}, a result is a Boolean, Long, Double, BigDecimal (with the type's
 * scale), String, byte[], LocalDate, LocalTime or Instant (with microsecond precision). All
 * integers are {@code INT64}, and all floating-point numbers are {@code FLOAT64}. A struct, list or
 * map is returned as JSON text, as it is stored in a column.
 */
public final class CelExpression {

    /** The values that the results of a kernel stand for. */
    private static final @Nullable Boolean[] TRUTHS = {false, null, true};

    private final String text;
    private final TypedExpr root;
    private final DataType type;
    private final List<String> columns;
    private final Type[] types;
    private final int locals;

    private CelExpression(
            String text, Compiler compiler, TypedExpr root, DataType type, Type[] types) {
        this.text = text;
        this.root = root;
        this.type = type;
        this.columns = List.copyOf(compiler.columns().sequencedKeySet());
        this.types = types;
        this.locals = compiler.locals();
    }

    /**
     * Parses and type-checks an expression.
     *
     * @param text the expression, at most 8192 characters long
     * @param variables the available columns and their types
     * @throws CelException if the expression is invalid or exceeds a limit of the language
     */
    public static CelExpression compile(String text, Map<String, DataType> variables) {
        Compiler compiler = new Compiler(SyntaxTree.parse(text), variables);
        TypedExpr root = compiler.root();
        DataType type =
                Type.column(root.type())
                        .orElseThrow(() ->
                                new CelException(
                                        0,
                                        "the expression has type "
                                                + root.type()
                                                + ", which is not a supported column type"));
        SequencedMap<String, Integer> columns = compiler.columns();
        Type[] types =
                columns.sequencedKeySet().stream()
                        .map(it -> Type.of(java.util.Objects.requireNonNull(variables.get(it))))
                        .toArray(Type[]::new);
        return new CelExpression(text, compiler, root, type, types);
    }

    /** Returns the source text. */
    public String text() {
        return text;
    }

    /** Returns the result type. */
    public DataType type() {
        return type;
    }

    /** Returns the referenced columns, sorted by name. */
    public List<String> columns() {
        return columns.stream().sorted().toList();
    }

    /**
     * Returns whether evaluation on a batch is known never to fail. This is true for comparisons of
     * a column with constants, null tests, and their combinations.
     */
    public boolean infallible() {
        return Vectorized.kernel(root) != null;
    }

    /**
     * Binds the expression to the columns of a batch, which must be complete.
     *
     * @param vectors a function that returns the typed vector for a column name
     * @throws IllegalArgumentException if a vector is missing or does not match its column's type
     */
    public Evaluation over(Function<String, ? extends @Nullable FieldVector> vectors) {
        ColumnReader[] read = new ColumnReader[types.length];
        FieldVector[] bound = new FieldVector[types.length];
        int rows = Integer.MAX_VALUE;
        for (int i = 0; i < read.length; i++) {
            FieldVector vector = vectors.apply(columns.get(i));
            if (vector == null) {
                throw new IllegalArgumentException("no vector for column " + columns.get(i));
            }
            read[i] = ColumnReader.of(types[i], vector);
            bound[i] = vector;
            rows = Math.min(rows, vector.getValueCount());
        }
        Vectorized.Kernel kernel = Vectorized.kernel(root);
        if (kernel != null && rows > 0) {
            byte[] results = kernel.over(bound, rows);
            return row -> TRUTHS[results[row]];
        }
        Frame frame = new Frame(read, locals);
        return row -> {
            frame.at(row);
            return result(frame);
        };
    }

    /**
     * Evaluates the expression for a single set of values.
     *
     * @param values the values by column name; a missing entry is treated as null
     * @throws CelEvaluationException if evaluation fails
     * @throws IllegalArgumentException if a value does not match its column's type
     */
    public @Nullable Object value(Map<String, ?> values) {
        ColumnReader[] given = new ColumnReader[types.length];
        for (int i = 0; i < given.length; i++) {
            String name = columns.get(i);
            Object value = ColumnReader.given(name, types[i], values.get(name));
            given[i] = row -> value;
        }
        return result(new Frame(given, locals));
    }

    private @Nullable Object result(Frame frame) {
        Object value = root.node().at(frame);
        return switch (value) {
            case null -> null;
            case Instant it -> it.truncatedTo(ChronoUnit.MICROS);
            case List<?> it -> JsonText.write(frame, it);
            case Map<?, ?> it -> JsonText.write(frame, it);
            default -> value;
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
