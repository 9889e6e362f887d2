package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.dag.PartitionKey;
import io.runink.api.error.Location;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Type-checks expressions against the columns that they read, and reports errors at their source
 * locations.
 */
public final class ExpressionChecker {

    private final Contracts contracts;
    private final Map<String, BoundValue> samples;
    private final SourcePositions places;
    private final Problems problems;

    /** Locations already reported, because several edges can share a condition. */
    private final Set<Location> said = new HashSet<>();

    public ExpressionChecker(
            Contracts contracts,
            Map<String, BoundValue> samples,
            SourcePositions places,
            Problems problems) {
        this.contracts = contracts;
        this.samples = samples;
        this.places = places;
        this.problems = problems;
    }

    public SourcePositions places() {
        return places;
    }

    /** Compiles an expression over a contract's columns, or returns empty on error. */
    Optional<CelExpression> value(SourceText written, Contract over) {
        return compiled(written, contracts.types(over), "the columns of '" + over.name() + "'");
    }

    /** Compiles a boolean expression over a contract's columns, or returns empty on error. */
    Optional<CelExpression> condition(SourceText written, Contract over) {
        return condition(written, contracts.types(over), "the columns of '" + over.name() + "'");
    }

    /** Compiles a boolean expression over the given variables, or returns empty on error. */
    Optional<CelExpression> condition(
            SourceText written, Map<String, DataType> variables, String over) {
        Optional<CelExpression> found = compiled(written, variables, over);
        if (found.isPresent() && found.get().type().kind() != DataType.Kind.BOOLEAN) {
            add(
                    CompileError.CONDITION,
                    written.place(places),
                    "'"
                            + brief(written.text())
                            + "' has type '"
                            + found.get().type()
                            + "', expected a boolean condition",
                    "use a comparison, such as quantity > 0");
            return Optional.empty();
        }
        return found;
    }

    private Optional<CelExpression> compiled(
            SourceText written, Map<String, DataType> variables, String over) {
        // Placeholders are filled at run time, but any sample has the same type.
        String text =
                ParameterSyntax.CEL.replace(
                        PartitionKey.SAMPLE.fill(written.text()), samples, BoundValue::cel);
        try {
            return Optional.of(CelExpression.compile(text, variables));
        } catch (CelException e) {
            boolean moved = !text.equals(written.text());
            add(
                    CompileError.EXPRESSION,
                    moved ? written.place(places) : written.place(places, e.offset()),
                    "'" + brief(written.text()) + "' over " + over + ": " + e.problem(),
                    e.remedy("correct the expression"));
            return Optional.empty();
        }
    }

    private void add(CompileError code, Location place, String message, String remedy) {
        if (said.add(place)) {
            problems.add(code, place, message, remedy);
        }
    }

    private static String brief(String text) {
        return text.length() <= 60 ? text : text.substring(0, 60) + "…";
    }
}
