package io.runink.evolution;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Exposure;
import io.runink.api.evolution.VersionStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compares the privacy settings of two versions of a column. */
final class PrivacyComparison {

    private final String path;
    private final Field old;
    private final Field now;

    PrivacyComparison(String path, Field old, Field now) {
        this.path = path;
        this.old = old;
        this.now = now;
    }

    Optional<Change> change() {
        String before = marks(old);
        String after = marks(now);
        if (before.equals(after)) {
            return Optional.empty();
        }
        boolean values =
                old.masking() != now.masking()
                        || !Objects.equals(old.maskKey(), now.maskKey())
                        || !Objects.equals(old.maskTo(), now.maskTo())
                        || !old.reveal().equals(now.reveal());
        return Optional.of(
                Versions.harmless(
                        Change.Kind.PRIVACY,
                        path,
                        before,
                        after,
                        values ? VersionStep.MAJOR : VersionStep.MINOR,
                        String.join("; ", Exposure.of(old, now)),
                        values ? "consumers of the outputs receive different values" : ""));
    }

    private static String marks(Field field) {
        List<String> marks = new ArrayList<>();
        if (field.pii()) {
            marks.add("personal");
        }
        Masking mask = field.masking();
        if (mask != null) {
            marks.add(
                    "mask "
                            + mask.text()
                            + (field.maskKey() == null ? "" : " with key " + field.maskKey())
                            + (field.maskTo() == null ? "" : " to " + field.maskTo()));
            if (!field.reveal().isEmpty()) {
                marks.add(
                        "unmasked for "
                                + String.join(" and ", field.reveal().stream().sorted().toList()));
            }
        }
        return String.join(", ", marks);
    }
}
