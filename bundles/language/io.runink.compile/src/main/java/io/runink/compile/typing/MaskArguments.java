package io.runink.compile.typing;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.api.contract.Generalization;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the arguments of the built-in {@code mask} step. */
final class MaskArguments {

    /** The only step validated here. Other masking steps define different arguments. */
    private static final String STEP = "mask";

    private final ColumnCheck check;
    private final StepCall call;

    MaskArguments(ColumnCheck check, StepCall call) {
        this.check = check;
        this.call = call;
    }

    /** Returns whether the arguments are consistent with each other and with the columns. */
    boolean valid() {
        return !call.step().name().equals(STEP) || (masking() && kept());
    }

    private boolean masking() {
        List<SourceText> with = call.arguments().values("with");
        if (with.isEmpty()) {
            return true;
        }
        Optional<Masking> masking = Masking.parse(with.getFirst().text());
        if (masking.isEmpty()) {
            return wrong(
                    with.getFirst(),
                    "'" + with.getFirst().text() + "' is not a masking method",
                    "use "
                            + Stream.of(Masking.values())
                                    .map(Masking::text)
                                    .collect(Collectors.joining(", ")));
        }
        boolean keyless = call.arguments().values("key").isEmpty();
        return masking.get().keyed() != keyless
                || wrong(
                        with.getFirst(),
                        "with=\""
                                + masking.get().text()
                                + "\" "
                                + (keyless ? "requires a" : "does not use a")
                                + " key",
                        keyless
                                ? "specify one of the herd's secrets with key=\"…\""
                                : "remove one of them; only pseudonyms and tokens use a key");
    }

    private boolean kept() {
        List<SourceText> to = call.arguments().values("to");
        boolean generalizes =
                call.arguments()
                        .text("with", to.isEmpty() ? "" : "generalize")
                        .equals("generalize");
        if (!to.isEmpty() && (!generalizes || !call.arguments().values("key").isEmpty())) {
            return wrong(to.getFirst(), "'to' applies only to generalize", "remove it");
        }
        boolean valid = true;
        for (SourceText name :
                generalizes ? call.arguments().values("columns") : List.<SourceText>of()) {
            Optional<Field> field = call.input().field(name.text());
            valid &= field.isEmpty() || general(field.get(), name, to);
        }
        return valid;
    }

    private boolean general(Field field, SourceText name, List<SourceText> to) {
        Optional<String> standard = Generalization.standard(field.type());
        if (standard.isEmpty()) {
            return wrong(
                    name,
                    "'"
                            + field.name()
                            + "' of type '"
                            + field.type()
                            + "' cannot be generalized, expected "
                            + Generalization.expected(field.type()),
                    "mask it using with=\"null\"");
        }
        String asked = to.isEmpty() ? standard.get() : to.getFirst().text();
        return Generalization.of(field.type(), asked).isPresent()
                || wrong(
                        to.getFirst(),
                        "'"
                                + field.name()
                                + "' of type '"
                                + field.type()
                                + "' cannot be generalized to '"
                                + asked
                                + "'",
                        "use " + Generalization.expected(field.type()));
    }

    private boolean wrong(SourceText where, String message, String remedy) {
        check.problem(CompileError.STEP_VALUE, check.place(where), message, remedy);
        return false;
    }
}
