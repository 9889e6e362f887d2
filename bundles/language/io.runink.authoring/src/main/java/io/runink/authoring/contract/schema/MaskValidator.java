package io.runink.authoring.contract.schema;

import io.runink.api.Mask;
import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Generalization;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.Optional;

/** Checks that a masked value is still valid for its column. */
public final class MaskValidator {

    private MaskValidator() {}

    /**
     * Returns the error in a column's mask, if any.
     *
     * @param required whether the column must have a value
     */
    public static Optional<Problem> fault(SchemaNode column, boolean required) {
        Field field = column.fieldOrThrow();
        if (field.masking() == null) {
            return Optional.empty();
        }
        Location place =
                column.annotations().stream()
                        .filter(it -> it.name().equals(Mask.class.getName()))
                        .findFirst()
                        .map(SourceAnnotation::place)
                        .orElse(column.name());
        String what = "'" + field.name() + "' of type '" + field.type() + "'";
        boolean text = field.type().kind() == DataType.Kind.STRING;
        if (field.masking() == Masking.NULL || (field.masking() == Masking.REDACT && !text)) {
            return required
                    ? Optional.of(
                            ContractError.MASK.at(
                                    place,
                                    "Masking."
                                            + field.masking()
                                            + " sets "
                                            + what
                                            + " to null, but the column is required",
                                    "remove @Required, or use the boxed type instead of a"
                                            + " primitive"))
                    : Optional.empty();
        }
        if (text && !column.constants().isEmpty()) {
            return Optional.of(
                    ContractError.MASK.at(
                            place,
                            "'@Mask' cannot mask '"
                                    + field.component()
                                    + "', because its enum has no constant for a masked value",
                            "change the component's type to String, or use Masking.NULL"));
        }
        boolean general = field.masking() == Masking.GENERALIZE;
        if (text || (general && Generalization.standard(field.type()).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(
                ContractError.MASK.at(
                        place,
                        "Masking."
                                + field.masking()
                                + " does not apply to "
                                + what
                                + ", expected "
                                + (general ? Generalization.expected(field.type()) : "string"),
                        "use Masking.REDACT"));
    }
}
