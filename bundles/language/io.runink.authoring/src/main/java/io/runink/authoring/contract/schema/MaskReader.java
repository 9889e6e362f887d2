package io.runink.authoring.contract.schema;

import io.runink.api.Mask;
import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Generalization;
import io.runink.api.secret.SecretProvider;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.DeclarationLocations;
import io.runink.authoring.text.Excerpt;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.RecordComponentElement;
import org.jspecify.annotations.Nullable;

/** Reads a column's mask. {@link MaskValidator} checks that the mask suits the column. */
final class MaskReader {

    /**
     * The mask declared on a component.
     *
     * @param masking the masking method; null if the column is not masked
     * @param key the secret name, for methods that require a key
     * @param to the precision of a generalized value
     * @param reveal the roles that see the unmasked value
     */
    record Declared(
            @Nullable Masking masking,
            @Nullable String key,
            @Nullable String to,
            List<String> reveal) {}

    private final AnnotationMirrors mirrors;
    private final ContractDiagnostics diagnostics;

    MaskReader(AnnotationMirrors mirrors, ContractDiagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    /** Reads a component's mask. An invalid mask is reported and replaced by redaction. */
    Declared read(
            RecordComponentElement component,
            String column,
            SchemaNode node,
            DeclarationLocations places) {
        Optional<AnnotationMirror> found = AnnotationMirrors.find(component, Mask.class);
        if (found.isEmpty()) {
            return new Declared(null, null, null, List.of());
        }
        AnnotationMirror mask = found.get();
        if (node.path().nested()) {
            wrong(
                    places,
                    "'@Mask' is not allowed on nested field '" + node.path() + "'",
                    "mask the whole column '" + node.path().column() + "'");
        }
        Masking masking = Masking.valueOf(mirrors.text(mask, "value"));
        String key = mirrors.text(mask, "key");
        String to = mirrors.text(mask, "to");
        List<String> reveal = mirrors.texts(mask, "reveal");
        if (!keyed(masking, key, column, places) || !kept(masking, to, column, node, places)) {
            return new Declared(Masking.REDACT, null, null, reveal);
        }
        return new Declared(
                masking,
                masking.keyed() ? key : null,
                masking == Masking.GENERALIZE ? kept(node.type(), to) : null,
                reveal);
    }

    private boolean keyed(Masking masking, String key, String column, DeclarationLocations places) {
        if (masking.keyed() ? SecretProvider.validName(key) : key.isEmpty()) {
            return true;
        }
        wrong(
                places,
                masking.keyed()
                        ? "Masking."
                                + masking
                                + " on '"
                                + column
                                + "' has "
                                + (key.isEmpty() ? "no key" : "the key '" + key + "'")
                                + ", expected the name of a secret"
                        : "'@Mask' on '"
                                + column
                                + "' has a key, but its masking method does not use one",
                masking.keyed()
                        ? "specify one as in key = \"people\", using at most 63 characters from"
                                + " a-z, 0-9, '.', '_' and -"
                        : "remove the key, or use Masking.PSEUDONYM or TOKENIZE");
        return false;
    }

    private boolean kept(
            Masking masking,
            String to,
            String column,
            SchemaNode node,
            DeclarationLocations places) {
        if (to.isEmpty()) {
            return true;
        }
        if (masking != Masking.GENERALIZE) {
            wrong(
                    places,
                    "'@Mask' on '" + column + "' specifies 'to', but does not generalize",
                    "remove 'to', or use Masking.GENERALIZE");
            return false;
        }
        // A type without a default precision cannot be generalized; MaskValidator reports that.
        if (Generalization.standard(node.type()).isEmpty()
                || Generalization.of(node.type(), to).isPresent()) {
            return true;
        }
        wrong(
                places,
                "'@Mask' cannot generalize '"
                        + column
                        + "' of type '"
                        + node.type()
                        + "' to '"
                        + Excerpt.of(to)
                        + "', expected "
                        + Generalization.expected(node.type()),
                "correct or remove 'to'");
        return false;
    }

    /**
     * Stores the default precision explicitly, so that changing the default does not change
     * existing contracts.
     */
    private static @Nullable String kept(DataType type, String to) {
        return to.isEmpty() ? Generalization.standard(type).orElse(null) : to;
    }

    private void wrong(DeclarationLocations places, String message, String remedy) {
        diagnostics.error(ContractError.MASK, places.ofAnnotation(Mask.class), message, remedy);
    }
}
