package io.runink.cel;

import static io.runink.cel.Type.Simple.ABSENT;
import static io.runink.cel.Type.Simple.BOOLEAN;
import static io.runink.cel.Type.Simple.STRING;

import com.google.re2j.Pattern;
import dev.cel.common.ast.CelExpr;
import io.runink.api.contract.DataType;
import io.runink.api.parameter.BoundValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Compiles calls and resolves their overloads. In CEL's syntax tree, operators, functions and
 * macros are all calls.
 */
final class CallCompiler {

    /** Functions that the overload table cannot describe. */
    private static final Set<String> SPECIAL =
            Set.of(
                    "has",
                    "matches",
                    "decimal",
                    "round",
                    "all",
                    "exists",
                    "exists_one",
                    "filter",
                    "map");

    private final Compiler compiler;
    private final SyntaxTree syntax;

    CallCompiler(Compiler compiler, SyntaxTree syntax) {
        this.compiler = compiler;
        this.syntax = syntax;
    }

    TypedExpr compile(CelExpr part) {
        CelExpr.CelCall call = part.call();
        int offset = syntax.offset(part);
        if (call.target().isPresent() && Macros.NAMES.contains(call.function())) {
            return loop(part, call.target().get(), name(offset, call.function()));
        }
        if (call.function().equals("has") && call.target().isEmpty()) {
            return has(call, name(offset, "has"));
        }
        if (call.function().equals("@in")
                && call.args().get(1).getKind() == CelExpr.ExprKind.Kind.LIST) {
            TypedExpr value = compiler.compile(call.args().get(0));
            List<TypedExpr> elements = compiler.elements(call.args().get(1));
            return Vectorized.among(value, elements, Collections.among(value, elements, offset));
        }
        List<TypedExpr> arguments = new ArrayList<>();
        call.target().ifPresent(it -> arguments.add(compiler.compile(it)));
        call.args().forEach(it -> arguments.add(compiler.compile(it)));
        // A leading dot selects the root scope, which contains all functions.
        String function =
                call.function().startsWith(".") ? call.function().substring(1) : call.function();
        if (arguments.stream().anyMatch(compiler::isUntyped) && isStrict(function, arguments)) {
            return Compiler.untyped(offset);
        }
        // Operator names contain symbols, such as '_+_' or '@in'; a function may be named '_'.
        if (!function.chars().allMatch(Character::isJavaIdentifierPart)) {
            return folded(operator(function, arguments, offset), arguments);
        }
        boolean member = call.target().isPresent();
        return function(function, member, arguments, name(offset, function));
    }

    /** Returns whether a call is absent whenever one of its arguments is. */
    private static boolean isStrict(String function, List<TypedExpr> arguments) {
        return switch (function) {
            case "_&&_", "_||_", "_?_:_" -> false;
            case "_==_", "_!=_" ->
                    arguments.stream().noneMatch(it -> it.type() == ABSENT && it.constant());
            default -> true;
        };
    }

    /** Returns the offset of a function name, given the offset of its opening parenthesis. */
    private int name(int offset, String name) {
        int at = syntax.text().lastIndexOf(name, offset);
        return at < 0 ? offset : at;
    }

    private static TypedExpr folded(TypedExpr whole, List<TypedExpr> operands) {
        if (whole.constant() || !operands.stream().allMatch(TypedExpr::constant)) {
            return whole;
        }
        try {
            Object value = whole.node().at(new Frame(new ColumnReader[0], 0));
            return new TypedExpr(whole.type(), Node.Constant.of(value), whole.offset());
        } catch (CelEvaluationException e) {
            throw new CelException(whole.offset(), e.getMessage());
        }
    }

    private TypedExpr operator(String name, List<TypedExpr> operands, int offset) {
        TypedExpr left = operands.get(0);
        TypedExpr right = operands.get(operands.size() - 1);
        TypedExpr result =
                switch (name) {
                    case "_&&_" -> junction(left, right, false, offset);
                    case "_||_" -> junction(left, right, true, offset);
                    case "!_" -> not(left, offset);
                    case "-_" -> Operators.negative(left, offset);
                    case "_?_:_" -> choice(operands, offset);
                    case "_==_" -> Operators.equality(true, left, right, offset);
                    case "_!=_" -> Operators.equality(false, left, right, offset);
                    case "_<_", "_<=_", "_>_", "_>=_" ->
                            Operators.order(sign(name), left, right, offset);
                    case "_+_", "_-_", "_*_", "_/_", "_%_" ->
                            Operators.arithmetic(name.charAt(1), left, right, offset);
                    case "@in" -> Collections.in(left, right, offset);
                    case "_[_]" -> Collections.index(left, right, offset);
                    default ->
                            throw new CelException(offset, "'" + sign(name) + "' is not supported");
                };
        if (result == null) {
            throw new CelException(offset, ErrorHints.mismatch(sign(name), operands));
        }
        return Vectorized.operator(sign(name), operands, result);
    }

    /** Returns an operator's symbol. */
    private static String sign(String name) {
        return name.equals("@in") ? "in" : name.replace("_", "");
    }

    private static TypedExpr junction(
            TypedExpr left, TypedExpr right, boolean decides, int offset) {
        condition(left);
        condition(right);
        Node node = new ThreeValuedLogic.Junction(left.node(), right.node(), decides);
        return new TypedExpr(BOOLEAN, node, offset);
    }

    private static void condition(TypedExpr part) {
        if (part.type() != BOOLEAN && part.type() != ABSENT) {
            throw new CelException(
                    part.offset(),
                    "this value has type " + part.type() + ", expected boolean; use a comparison");
        }
    }

    private static TypedExpr not(TypedExpr operand, int offset) {
        condition(operand);
        return new TypedExpr(BOOLEAN, Node.of(operand.node(), it -> !(boolean) it), offset);
    }

    private static TypedExpr choice(List<TypedExpr> operands, int offset) {
        condition(operands.get(0));
        TypedExpr yes = operands.get(1);
        TypedExpr no = operands.get(2);
        Type type = Coercion.common(yes, no);
        if (type == null) {
            throw new CelException(
                    offset,
                    "the branches after '?' have types "
                            + yes.type()
                            + " and "
                            + no.type()
                            + ", expected the same type"
                            + ErrorHints.conversion(yes.type(), no.type()));
        }
        Node node =
                new ThreeValuedLogic.Choice(
                        operands.get(0).node(),
                        Coercion.to(type, yes).node(),
                        Coercion.to(type, no).node());
        return new TypedExpr(type, node, offset);
    }

    private TypedExpr has(CelExpr.CelCall call, int offset) {
        if (call.args().size() != 1) {
            throw new CelException(offset, "has(...) takes one argument, such as has(price)");
        }
        CelExpr of = call.args().get(0);
        if (of.getKind() != CelExpr.ExprKind.Kind.SELECT
                && of.getKind() != CelExpr.ExprKind.Kind.IDENT) {
            throw new CelException(offset, "has(...) takes a column or a field of a column");
        }
        return new TypedExpr(
                BOOLEAN, new ThreeValuedLogic.Present(compiler.compile(of).node(), true), offset);
    }

    private TypedExpr function(String name, boolean member, List<TypedExpr> arguments, int offset) {
        if (name.equals("matches") && arguments.size() == 2) {
            return matches(arguments, offset);
        }
        if (name.equals("decimal") && !member && arguments.size() == 1) {
            return DecimalFunctions.decimal(arguments.get(0), offset);
        }
        if (name.equals("round") && !member && arguments.size() == 2) {
            return folded(
                    DecimalFunctions.round(arguments.get(0), arguments.get(1), offset), arguments);
        }
        if (name.equals("parameter")
                && !member
                && arguments.size() == 2
                && arguments.get(0).constantValue() instanceof String type
                && arguments.get(1).constantValue() instanceof String text) {
            return parameter(type, text, offset);
        }
        Functions.Overload overload = Functions.find(name, member, arguments);
        if (overload == null) {
            throw noFunction(name, member, arguments, offset);
        }
        Node[] nodes = arguments.stream().map(TypedExpr::node).toArray(Node[]::new);
        TypedExpr whole = new TypedExpr(overload.result(), Node.of(nodes, overload.body()), offset);
        return folded(whole, arguments);
    }

    /**
     * Compiles the value of a numeric parameter; see {@link BoundValue#cel}. It is not a constant,
     * because the type of a constant depends on its digits.
     */
    private static TypedExpr parameter(String type, String text, int offset) {
        try {
            BigDecimal number = new BigDecimal(new BoundValue("value", type, text).text());
            if (type.equals("integer")) {
                Long whole = number.longValueExact();
                return new TypedExpr(Type.Simple.INT, _ -> whole, offset);
            }
            DataType decimal = DataType.parse(type);
            BigDecimal scaled = number.setScale(decimal.scale(), RoundingMode.UNNECESSARY);
            return new TypedExpr(Type.of(decimal), _ -> scaled, offset);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CelException(offset, "a parameter is written as {name}");
        }
    }

    private static CelException noFunction(
            String name, boolean member, List<TypedExpr> arguments, int offset) {
        if (Functions.named(name).isEmpty() && !SPECIAL.contains(name)) {
            Set<String> known = new TreeSet<>(Functions.names());
            known.addAll(SPECIAL);
            return new CelException(
                    offset, "function '" + name + "' is unknown" + ErrorHints.nearest(name, known));
        }
        return new CelException(offset, ErrorHints.mismatch(name, member, arguments));
    }

    private static TypedExpr matches(List<TypedExpr> arguments, int offset) {
        TypedExpr text = arguments.get(0);
        if (text.type() != STRING && text.type() != ABSENT) {
            throw new CelException(
                    offset, "matches is not defined for " + text.type() + ", expected string");
        }
        if (!(arguments.get(1).constantValue() instanceof String written)) {
            throw new CelException(arguments.get(1).offset(), "a pattern must be a string literal");
        }
        try {
            Pattern pattern = StringFunctions.pattern(written);
            Node.Binary found =
                    (frame, it, _) -> StringFunctions.matches(frame, (String) it, pattern);
            TypedExpr whole =
                    new TypedExpr(
                            BOOLEAN, Node.of(text.node(), arguments.get(1).node(), found), offset);
            return folded(whole, arguments);
        } catch (CelEvaluationException e) {
            throw new CelException(arguments.get(1).offset(), e.getMessage());
        }
    }

    private TypedExpr loop(CelExpr part, CelExpr target, int offset) {
        List<CelExpr> args = part.call().args();
        String name = part.call().function();
        boolean three = name.equals("map") && args.size() == 3;
        if ((args.size() != 2 && !three) || args.get(0).getKind() != CelExpr.ExprKind.Kind.IDENT) {
            throw new CelException(
                    offset,
                    name
                            + "(...) takes a name and "
                            + (name.equals("map") ? "an expression" : "a condition")
                            + ", such as lines."
                            + name
                            + "(line, ...)");
        }
        TypedExpr range = compiler.compile(target);
        if (compiler.isUntyped(range)) {
            return range;
        }
        Type element =
                switch (range.type()) {
                    case Type.ListOf it -> it.element();
                    case Type.MapOf it -> it.key();
                    default ->
                            throw new CelException(
                                    offset,
                                    name
                                            + "(...) is not defined for "
                                            + range.type()
                                            + ", expected a list");
                };
        int slot = compiler.slot(offset);
        Macros.Loop loop = new Macros.Loop(range.node(), slot);
        TypedExpr variable = new TypedExpr(element, new Node.Local(slot), offset);
        String word = args.get(0).ident().name();
        Supplier<TypedExpr> body = () -> body(name, loop, variable, args, offset);
        return compiler.within(variable, word, body);
    }

    private TypedExpr body(
            String name, Macros.Loop loop, TypedExpr variable, List<CelExpr> args, int offset) {
        TypedExpr first = compiler.compile(args.get(1));
        if (name.equals("map") && args.size() == 2) {
            Node all = Macros.collect(loop, null, first.node());
            return new TypedExpr(new Type.ListOf(first.type()), all, offset);
        }
        condition(first);
        return switch (name) {
            case "all" -> new TypedExpr(BOOLEAN, Macros.decide(loop, first.node(), false), offset);
            case "exists" ->
                    new TypedExpr(BOOLEAN, Macros.decide(loop, first.node(), true), offset);
            case "exists_one" -> new TypedExpr(BOOLEAN, Macros.one(loop, first.node()), offset);
            default -> {
                TypedExpr mapped = name.equals("map") ? compiler.compile(args.get(2)) : variable;
                Node some = Macros.collect(loop, first.node(), mapped.node());
                yield new TypedExpr(new Type.ListOf(mapped.type()), some, offset);
            }
        };
    }
}
