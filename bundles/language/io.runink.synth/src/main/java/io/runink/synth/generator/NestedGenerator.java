package io.runink.synth.generator;

import io.runink.api.contract.DataType;
import io.runink.api.contract.FieldPath;
import io.runink.api.error.RuninkException;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates JSON for a nested type whose parts satisfy their constraints. One part can be replaced.
 */
public final class NestedGenerator implements ValueGenerator {

    /** Maximum number of elements in a list or map. */
    private static final int MANY_MAX = 4;

    /** An optional part is null once in this many values. */
    private static final int ABSENT_ONE_IN = 6;

    /** Maximum attempts to find a value that satisfies all rules. */
    private static final int TRIES = 256;

    private final NestedPart root;
    private final List<String> edgeCases;

    public NestedGenerator(NestedPart root) {
        this.root = root;
        this.edgeCases =
                List.of(
                        new Writer(new SplittableRandom(0), Fill.LEAST, null).text(),
                        new Writer(new SplittableRandom(1), Fill.MOST, null).text());
    }

    public NestedPart root() {
        return root;
    }

    /** How many of the optional values are present. */
    private enum Fill {
        LEAST,
        ANY,
        MOST
    }

    /**
     * A replacement for a valid value.
     *
     * @param path the path of the value
     * @param text the replacement, or null for a missing value
     */
    public record Replacement(FieldPath path, @Nullable String text) {}

    @Override
    public long size() {
        return SIZE_MAX;
    }

    @Override
    public String at(long index) {
        return draw(new SplittableRandom(index));
    }

    @Override
    public String draw(SplittableRandom random) {
        return new Writer(random, Fill.ANY, null).text();
    }

    @Override
    public List<String> edgeCases() {
        return edgeCases;
    }

    private static RuninkException unmet(NestedPart part) {
        return SynthError.UNMET.exception(
                "no value that satisfies all rules of '"
                        + part.path()
                        + "' was found in "
                        + TRIES
                        + " attempts",
                "relax one of the rules");
    }

    /** Returns random JSON in which exactly one value is replaced. */
    public String drawWith(Replacement replacement, SplittableRandom random) {
        return new Writer(random, Fill.ANY, replacement).text();
    }

    /** Writes one value. */
    private final class Writer {
        private final SplittableRandom random;
        private final Fill fill;
        private final @Nullable Replacement replacement;
        private final StringBuilder out = new StringBuilder();

        Writer(SplittableRandom random, Fill fill, @Nullable Replacement replacement) {
            this.random = random;
            this.fill = fill;
            this.replacement = replacement;
        }

        String text() {
            filled(root, replacement != null);
            return out.toString();
        }

        private boolean leadsToReplacement(NestedPart part, boolean on) {
            return on && replacement != null && part.leadsTo(replacement.path());
        }

        /**
         * Writes a value or null.
         *
         * @param on whether this part contains the replacement
         */
        private void value(NestedPart part, boolean on) {
            if (on && replacement != null && replacement.path().equals(part.path())) {
                if (replacement.text() == null) {
                    out.append("null");
                } else {
                    JsonText.value(out, part.field().type(), replacement.text());
                }
            } else if (absent(part) && !on) {
                out.append("null");
            } else {
                filled(part, on);
            }
        }

        private boolean absent(NestedPart part) {
            return switch (fill) {
                case LEAST -> !part.required();
                case MOST -> false;
                case ANY -> !part.required() && random.nextInt(ABSENT_ONE_IN) == 0;
            };
        }

        private void filled(NestedPart part, boolean on) {
            switch (part.kind()) {
                case STRUCT -> struct(part, on);
                case LIST, MAP -> many(part, on);
                default -> JsonText.value(out, part.field().type(), scalar(part));
            }
        }

        private String scalar(NestedPart part) {
            ValueGenerator generator =
                    Objects.requireNonNull(part.generator(), "a scalar has no value generator");
            String text =
                    switch (fill) {
                        case LEAST -> generator.edgeCases().getFirst();
                        case MOST ->
                                generator
                                        .edgeCases()
                                        .get(Math.min(1, generator.edgeCases().size() - 1));
                        case ANY -> generator.draw(random);
                    };
            for (int i = 0; !part.accepts(text); i++) {
                if (i == TRIES) {
                    throw unmet(part);
                }
                text = generator.draw(random);
            }
            return text;
        }

        private void struct(NestedPart part, boolean on) {
            out.append('{');
            List<NestedPart> members = new ArrayList<>();
            for (NestedPart member : part.parts()) {
                // An omitted member is equivalent to null.
                if (leadsToReplacement(member, on)
                        || member.required()
                        || fill == Fill.MOST
                        || (fill == Fill.ANY && random.nextInt(ABSENT_ONE_IN) != 0)) {
                    members.add(member);
                }
            }
            for (int i = 0; i < members.size(); i++) {
                out.append(i == 0 ? "" : ",");
                JsonText.quoted(out, members.get(i).member());
                out.append(':');
                value(members.get(i), leadsToReplacement(members.get(i), on));
            }
            out.append('}');
        }

        private void many(NestedPart part, boolean on) {
            NestedPart element = part.parts().getFirst();
            boolean inside = leadsToReplacement(element, on);
            int count =
                    switch (fill) {
                        case LEAST -> 0;
                        case ANY -> random.nextInt(MANY_MAX + 1);
                        case MOST -> MANY_MAX;
                    };
            count = Math.max(count, inside ? 1 : 0);
            int where = inside ? random.nextInt(count) : -1;
            boolean map = part.kind() == DataType.Kind.MAP;
            out.append(map ? '{' : '[');
            for (int i = 0; i < count; i++) {
                out.append(i == 0 ? "" : ",");
                if (map) {
                    JsonText.quoted(out, "key" + (i + 1));
                    out.append(':');
                }
                value(element, i == where);
            }
            out.append(map ? '}' : ']');
        }
    }
}
