package io.runink.compile.typing;

import io.runink.api.contract.Field;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Infers a join's output: the columns of the first input, then those of the second. A name that
 * appears in both is an error, unless it is a join key.
 */
final class JoinShape {

    private static final String ANTI = "anti";

    private static final Set<String> KINDS = Set.of("inner", "left", "full", ANTI);

    private final ColumnCheck check;
    private final StepCall call;

    JoinShape(ColumnCheck check, StepCall call) {
        this.check = check;
        this.call = call;
    }

    Optional<List<OutputColumn>> columns() {
        String kind = call.arguments().text("kind", "inner");
        boolean valid = true;
        if (!KINDS.contains(kind)) {
            SourceText written = call.value("kind");
            check.problem(
                    CompileError.JOIN,
                    check.place(written),
                    "unknown join kind '" + kind + "'",
                    "use inner, left, full or anti");
            valid = false;
        }
        for (SourceText key : call.arguments().values("on")) {
            valid &= key(key);
        }
        List<OutputColumn> columns = new ArrayList<>();
        call.input().fields().forEach(it -> columns.add(OutputColumn.passed(0, it)));
        if (!kind.equals(ANTI)) {
            List<String> keys =
                    call.arguments().values("on").stream().map(it -> sides(it.text())[1]).toList();
            List<String> twice = new ArrayList<>();
            for (Field field : call.inputs().get(1).fields()) {
                if (call.input().field(field.name()).isEmpty()) {
                    columns.add(OutputColumn.passed(1, field));
                } else if (!keys.contains(field.name())) {
                    twice.add(field.name());
                }
            }
            valid = valid && (twice.isEmpty() || refused(twice));
        }
        return valid ? Optional.of(withKeys(columns, kind)) : Optional.empty();
    }

    private boolean refused(List<String> twice) {
        check.problem(
                CompileError.JOIN,
                call.vertex().tag().place(),
                "two columns would be named '" + String.join("', '", twice) + "'",
                "rename one with @step(\"rename\", …) or drop it with @step(\"select\", …) before"
                        + " the join");
        return false;
    }

    /**
     * Adds the second input's keys as origins, because a full join can take the key from either
     * side.
     */
    private List<OutputColumn> withKeys(List<OutputColumn> columns, String kind) {
        if (!kind.equals("full")) {
            return columns;
        }
        List<OutputColumn> filled = new ArrayList<>(columns);
        for (SourceText key : call.arguments().values("on")) {
            String[] sides = sides(key.text());
            for (int i = 0; i < filled.size(); i++) {
                OutputColumn column = filled.get(i);
                if (column.name().equals(sides[0])) {
                    List<OutputColumn.Origin> origins = new ArrayList<>(column.origins());
                    call.inputs()
                            .get(1)
                            .field(sides[1])
                            .ifPresent(it -> origins.add(new OutputColumn.Origin(1, it)));
                    filled.set(i, new OutputColumn(column.name(), column.type(), origins, true));
                }
            }
        }
        return filled;
    }

    private static String[] sides(String key) {
        int equals = key.indexOf('=');
        return equals < 0
                ? new String[] {key.strip(), key.strip()}
                : new String[] {
                    key.substring(0, equals).strip(), key.substring(equals + 1).strip()
                };
    }

    private boolean key(SourceText key) {
        int equals = key.text().indexOf('=');
        SourceText first = equals < 0 ? key : key.part(0, equals);
        SourceText second = equals < 0 ? key : key.part(equals + 1, key.text().length());
        Optional<Field> left = check.column(first, call.inputs().get(0));
        Optional<Field> right = check.column(second, call.inputs().get(1));
        if (left.isEmpty() || right.isEmpty()) {
            return false;
        }
        if (!left.get().type().equals(right.get().type())) {
            check.problem(
                    CompileError.JOIN,
                    check.place(key),
                    "'"
                            + left.get().name()
                            + "' of type '"
                            + left.get().type()
                            + "' cannot be compared with '"
                            + right.get().name()
                            + "' of type '"
                            + right.get().type()
                            + "'",
                    "convert them to the same type with @step(\"cast\", …) before the join");
            return false;
        }
        return true;
    }
}
