package io.runink.cel;

import static io.runink.cel.Type.Simple.ABSENT;
import static io.runink.cel.Type.Simple.BOOLEAN;
import static io.runink.cel.Type.Simple.INT;
import static io.runink.cel.Type.Simple.STRING;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Type-checks an expression and compiles it to a tree of {@link Node} closures, folding constants.
 */
final class Compiler {

    /** Matches the digits of a numeric literal, without its sign. */
    private static final Pattern REAL =
            Pattern.compile("([0-9]+\\.[0-9]+|\\.[0-9]+|[0-9]+)([eE][+-]?[0-9]+)?");

    private final SyntaxTree syntax;
    private final Map<String, DataType> variables;
    private final CallCompiler calls;

    /** The referenced columns and their frame indexes. */
    private final SequencedMap<String, Integer> columns = new LinkedHashMap<>();

    /** Local variables. An inner variable shadows an outer one with the same name. */
    private final Map<String, TypedExpr> bound = new HashMap<>();

    private int depth;
    private int loops;
    private int locals;

    /** Whether undeclared names and members are absent values instead of errors. */
    private final boolean open;

    Compiler(SyntaxTree syntax, Map<String, DataType> variables) {
        this(syntax, variables, false);
    }

    Compiler(SyntaxTree syntax, Map<String, DataType> variables, boolean open) {
        this.open = open;
        this.syntax = syntax;
        this.variables = variables;
        this.calls = new CallCompiler(this, syntax);
    }

    SequencedMap<String, Integer> columns() {
        return columns;
    }

    /** Returns the maximum number of simultaneously bound local variables. */
    int locals() {
        return locals;
    }

    /** Returns an absent value whose type is not known. Unlike {@code null}, it is no constant. */
    static TypedExpr untyped(int offset) {
        return new TypedExpr(ABSENT, _ -> null, offset);
    }

    boolean isUntyped(TypedExpr part) {
        return open && part.type() == ABSENT && !part.constant();
    }

    TypedExpr root() {
        return compile(syntax.root());
    }

    TypedExpr compile(CelExpr part) {
        if (depth == SyntaxTree.DEPTH_MAX) {
            throw SyntaxTree.tooDeep(syntax.offset(part));
        }
        depth++;
        try {
            return byKind(part);
        } finally {
            depth--;
        }
    }

    private TypedExpr byKind(CelExpr part) {
        return switch (part.getKind()) {
            case CONSTANT -> constant(part);
            case IDENT -> name(part.ident().name(), syntax.offset(part));
            case SELECT -> select(part);
            case CALL -> calls.compile(part);
            case LIST -> list(part);
            case MAP -> map(part);
            case STRUCT ->
                    throw new CelException(
                            syntax.offset(part), "an expression cannot create records");
            case COMPREHENSION, NOT_SET ->
                    throw new CelException(syntax.offset(part), "this expression cannot be parsed");
        };
    }

    private TypedExpr constant(CelExpr part) {
        CelConstant constant = part.constant();
        int offset = syntax.offset(part);
        return switch (constant.getKind()) {
            case NULL_VALUE -> constant(ABSENT, null, offset);
            case BOOLEAN_VALUE -> constant(BOOLEAN, constant.booleanValue(), offset);
            case INT64_VALUE -> constant(INT, constant.int64Value(), offset);
            case STRING_VALUE -> constant(STRING, constant.stringValue(), offset);
            case BYTES_VALUE ->
                    constant(Type.Simple.BYTES, constant.bytesValue().toByteArray(), offset);
            case DOUBLE_VALUE -> number(constant.doubleValue(), offset);
            default ->
                    throw new CelException(
                            offset, "unsigned numbers are not supported; remove the 'u'");
        };
    }

    private static TypedExpr constant(Type type, @Nullable Object value, int offset) {
        return new TypedExpr(type, Node.Constant.of(value), offset);
    }

    /** Compiles a floating-point literal, retaining its exact decimal value. */
    private TypedExpr number(double value, int offset) {
        if (Double.isInfinite(value)) {
            throw new CelException(offset, "the number is out of range for float64");
        }
        Matcher digits = REAL.matcher(syntax.text());
        if (!digits.find(offset)) {
            throw new CelException(offset, "the number cannot be parsed");
        }
        BigDecimal exact = exact(digits.group());
        BigDecimal signed = exact != null && value < 0 ? exact.negate() : exact;
        return new TypedExpr(Type.Simple.FLOAT, new Node.Constant(value, signed), offset);
    }

    private static @Nullable BigDecimal exact(String digits) {
        try {
            return new BigDecimal(digits);
        } catch (NumberFormatException e) {
            // The exponent is out of range: 1e-99999999999 is 0 as a double and has no exact form.
            return null;
        }
    }

    private TypedExpr name(String written, int offset) {
        String name = written.startsWith(".") ? written.substring(1) : written;
        TypedExpr local = bound.get(name);
        if (local != null) {
            return new TypedExpr(local.type(), local.node(), offset);
        }
        DataType found = variables.get(name);
        if (found == null && open) {
            return untyped(offset);
        }
        if (found == null) {
            throw new CelException(
                    offset,
                    "column '"
                            + name
                            + "' is unknown"
                            + ErrorHints.remedy(name, variables.keySet()));
        }
        int index = columns.computeIfAbsent(name, _ -> columns.size());
        Type type = Type.of(found);
        Node node = type.nested() ? new Node.ReadNested(index) : new Node.Read(index);
        return new TypedExpr(type, node, offset);
    }

    private TypedExpr select(CelExpr part) {
        String qualified = qualified(part);
        if (qualified != null && variables.containsKey(qualified)) {
            return name(qualified, syntax.offset(part));
        }
        TypedExpr operand = compile(part.select().operand());
        String field = part.select().field();
        int point = syntax.offset(part);
        int offset = Math.max(point, syntax.text().indexOf(field, point));
        if (isUntyped(operand)
                || (open
                        && operand.type() instanceof Type.Struct known
                        && !known.fields().containsKey(field))) {
            return untyped(offset);
        }
        Type type =
                switch (operand.type()) {
                    case Type.MapOf map when map.key() == STRING -> map.value();
                    case Type.Struct struct -> member(struct, field, offset);
                    default ->
                            throw new CelException(
                                    offset, operand.type() + " has no member '" + field + "'");
                };
        Node node = Node.of(operand.node(), it -> ((Map<?, ?>) it).get(field));
        return new TypedExpr(type, node, operand.offset());
    }

    private static Type member(Type.Struct struct, String field, int offset) {
        SequencedMap<String, Type> fields = struct.fields();
        Type type = fields.get(field);
        if (type == null) {
            throw new CelException(
                    offset,
                    "member '"
                            + field
                            + "' is unknown"
                            + ErrorHints.remedy(field, fields.keySet()));
        }
        return type;
    }

    /**
     * Returns the dotted name, or null if the expression is not a name or starts with a local
     * variable.
     */
    private @Nullable String qualified(CelExpr part) {
        return switch (part.getKind()) {
            case IDENT -> bound.containsKey(part.ident().name()) ? null : part.ident().name();
            case SELECT -> {
                String before = qualified(part.select().operand());
                yield before == null ? null : before + "." + part.select().field();
            }
            default -> null;
        };
    }

    private TypedExpr list(CelExpr part) {
        return list(elements(part), syntax.offset(part));
    }

    /** Compiles the elements of a list literal. */
    List<TypedExpr> elements(CelExpr part) {
        return part.list().elements().stream().map(this::compile).toList();
    }

    /** Builds a list, inferring the common element type. */
    static TypedExpr list(List<TypedExpr> elements, int offset) {
        return list(common(elements), elements, offset);
    }

    /** Builds a list, converting the elements to the given type. */
    static TypedExpr list(Type type, List<TypedExpr> elements, int offset) {
        Node[] nodes =
                elements.stream().map(it -> Coercion.to(type, it).node()).toArray(Node[]::new);
        Node node =
                frame -> {
                    frame.charge(nodes.length);
                    List<@Nullable Object> values = new ArrayList<>(nodes.length);
                    for (Node one : nodes) {
                        values.add(one.at(frame));
                    }
                    return values;
                };
        return new TypedExpr(new Type.ListOf(type), folded(node, elements), offset);
    }

    private TypedExpr map(CelExpr part) {
        List<TypedExpr> keys = new ArrayList<>();
        List<TypedExpr> values = new ArrayList<>();
        for (CelExpr.CelMap.Entry entry : part.map().entries()) {
            keys.add(compile(entry.key()));
            values.add(compile(entry.value()));
        }
        Type key = common(keys);
        Set<Object> known = new HashSet<>();
        for (TypedExpr one : keys) {
            if (!(one.constantValue() instanceof String)
                    && !(one.constantValue() instanceof Long)
                    && !(one.constantValue() instanceof Boolean)) {
                throw new CelException(
                        one.offset(), "a key must be a string, int64 or boolean literal");
            }
            if (!known.add(one.constantValue())) {
                throw new CelException(one.offset(), "duplicate key in this map");
            }
        }
        Type type = common(values);
        Node[] nodes = values.stream().map(it -> Coercion.to(type, it).node()).toArray(Node[]::new);
        Node node =
                frame -> {
                    frame.charge(nodes.length);
                    Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
                    for (int i = 0; i < nodes.length; i++) {
                        Object name = keys.get(i).constantValue();
                        if (name != null) {
                            entries.put(name, nodes[i].at(frame));
                        }
                    }
                    return entries;
                };
        return new TypedExpr(new Type.MapOf(key, type), folded(node, values), syntax.offset(part));
    }

    /** Returns the common type of the elements, and fails if there is none. */
    private static Type common(List<TypedExpr> elements) {
        Type type = Coercion.common(elements);
        if (type != null) {
            return type;
        }
        int odd = 1;
        while (Coercion.common(elements.subList(0, odd + 1)) != null) {
            odd++;
        }
        throw new CelException(
                elements.get(odd).offset(),
                "this element has type "
                        + elements.get(odd).type()
                        + ", but the preceding ones have type "
                        + Coercion.common(elements.subList(0, odd)));
    }

    /** Evaluates a node at compile time if all its operands are constant. */
    private static Node folded(Node node, List<TypedExpr> operands) {
        return operands.stream().allMatch(TypedExpr::constant)
                ? Node.Constant.of(node.at(new Frame(new ColumnReader[0], 0)))
                : node;
    }

    /** Compiles a macro body with its loop variable in scope. */
    <T> T within(TypedExpr variable, String name, Supplier<T> parts) {
        TypedExpr hidden = bound.put(name, variable);
        loops++;
        try {
            return parts.get();
        } finally {
            loops--;
            if (hidden == null) {
                bound.remove(name);
            } else {
                bound.put(name, hidden);
            }
        }
    }

    /** Allocates a frame slot for a loop variable. Each nesting level has a separate slot. */
    int slot(int offset) {
        if (loops == Macros.NESTING_MAX) {
            throw new CelException(
                    offset, "loops are nested more than " + Macros.NESTING_MAX + " levels deep");
        }
        locals = Math.max(locals, loops + 1);
        return loops;
    }
}
