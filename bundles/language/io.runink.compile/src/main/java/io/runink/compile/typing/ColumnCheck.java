package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the columns and expressions that steps refer to, and reports errors. */
final class ColumnCheck {

    private final ExpressionChecker expressions;
    private final Problems problems;

    /** Locations already reported, because a name can be looked up more than once. */
    private final Set<Location> said = new HashSet<>();

    ColumnCheck(ExpressionChecker expressions, Problems problems) {
        this.expressions = expressions;
        this.problems = problems;
    }

    ExpressionChecker expressions() {
        return expressions;
    }

    Location place(SourceText written) {
        return written.place(expressions.places());
    }

    void problem(CompileError code, Location place, String message, String remedy) {
        problems.add(code, place, message, remedy);
    }

    /** Finds a column by name, or reports an error at the reference. */
    Optional<Field> column(SourceText name, Contract contract) {
        Optional<Field> found = contract.field(name.text());
        if (found.isEmpty()) {
            unknown(name.text(), place(name), contract);
        }
        return found;
    }

    /** Reports an unknown column. */
    void unknown(String name, Location place, Contract contract) {
        if (!said.add(place)) {
            return;
        }
        List<String> known = contract.fields().stream().map(Field::name).toList();
        problems.add(
                CompileError.COLUMN_UNKNOWN,
                place,
                "'" + contract.name() + "' has no column '" + name + "'",
                EditDistance.nearest(name, known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElseGet(() -> "use one of " + some(known)));
    }

    private static String some(List<String> names) {
        return names.size() <= 20
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, 20)) + " and " + (names.size() - 20) + " more";
    }

    /** Reports duplicate names and returns whether there were none. */
    boolean distinct(List<SourceText> names) {
        Set<String> seen = new HashSet<>();
        boolean distinct = true;
        for (SourceText name : names) {
            if (!seen.add(name.text())) {
                problems.add(
                        CompileError.STEP_COLUMN,
                        place(name),
                        "column '" + name.text() + "' is listed twice",
                        "remove the duplicate");
                distinct = false;
            }
        }
        return distinct;
    }
}
