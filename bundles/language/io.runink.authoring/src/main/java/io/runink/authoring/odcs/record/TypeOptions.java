package io.runink.authoring.odcs.record;

import io.runink.api.AtLeast;
import io.runink.api.AtMost;
import io.runink.api.Between;
import io.runink.api.Format;
import io.runink.api.Formats;
import io.runink.api.GreaterThan;
import io.runink.api.Length;
import io.runink.api.LessThan;
import io.runink.api.MultipleOf;
import io.runink.api.Pattern;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts logical type options to rules on individual values. */
final class TypeOptions {

    /** The date and time formats that are parsed without configuration. */
    private static final Set<String> STANDARD_FORMATS =
            Set.of(
                    "yyyy-MM-dd",
                    "HH:mm:ss",
                    "yyyy-MM-dd'T'HH:mm:ssXXX",
                    "yyyy-MM-dd HH:mm:ssXXX",
                    "yyyy-MM-dd'T'HH:mm:ss'Z'",
                    "yyyy-MM-dd HH:mm:ssZ");

    /** The maximum values of the unsigned formats, which the column type does not enforce. */
    private static final Map<String, String> UNSIGNED =
            Map.of("u8", "255", "u16", "65535", "u32", "4294967295", "u64", "18446744073709551615");

    private static final DateTimeFormatter MOMENT =
            new DateTimeFormatterBuilder()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE)
                    .appendPattern("['T'][' ']")
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .appendPattern("[XXX][XX][X]")
                    .toFormatter(Locale.ROOT);

    private final Mapping options;
    private final DataType type;
    private final OdcsDiagnostics diagnostics;
    private final List<JavaAnnotation> rules = new ArrayList<>();

    private TypeOptions(Mapping options, DataType type, OdcsDiagnostics diagnostics) {
        this.options = options;
        this.type = type;
        this.diagnostics = diagnostics;
    }

    /**
     * Returns the rules for a scalar property.
     *
     * @param type the column type
     */
    static List<JavaAnnotation> rules(
            Mapping property, DataType type, OdcsDiagnostics diagnostics) {
        if (!(property.get("logicalTypeOptions").orElse(null) instanceof Mapping options)) {
            return List.of();
        }
        TypeOptions reader = new TypeOptions(options, type, diagnostics);
        if (type.kind() == Kind.STRING) {
            reader.text();
        } else {
            reader.range(ExtensionProperties.text(property, "range").equals("between"));
        }
        return reader.rules;
    }

    private void text() {
        Optional<Entry> least = options.entry("minLength");
        Optional<Entry> most = options.entry("maxLength");
        if (least.isPresent() || most.isPresent()) {
            List<JavaAnnotation.Element> elements = new ArrayList<>();
            least.ifPresent(it -> elements.add(JavaAnnotation.value("min", it.value().text())));
            most.ifPresent(it -> elements.add(JavaAnnotation.value("max", it.value().text())));
            Entry first = most.or(() -> least).orElseThrow();
            rules.add(
                    new JavaAnnotation(
                            Length.class.getName(), elements, first.value().place(), first.key()));
        }
        options.entry("pattern").ifPresent(it -> add(Pattern.class, it));
        options.entry("format").ifPresent(this::format);
    }

    private void format(Entry entry) {
        String name = entry.value().text().toUpperCase(Locale.ROOT).replace('-', '_');
        Optional<Formats> known =
                Arrays.stream(Formats.values()).filter(it -> it.name().equals(name)).findFirst();
        if (known.isPresent()) {
            rules.add(
                    JavaAnnotation.of(
                            Format.class,
                            entry.value().place(),
                            "format",
                            JavaAnnotation.constant("value", known.get())));
            return;
        }
        diagnostics.notEnforced(
                entry.value().place(),
                "no check supports 'format' '" + Excerpt.of(entry.value().text()) + "'",
                "use a 'pattern' to enforce it");
    }

    private void range(boolean together) {
        Optional<Entry> least = options.entry("minimum");
        Optional<Entry> most = options.entry("maximum");
        if (together && least.isPresent() && most.isPresent()) {
            rules.add(
                    JavaAnnotation.of(
                            Between.class,
                            least.get().value().place(),
                            "minimum",
                            JavaAnnotation.text("from", bound(least.get().value())),
                            JavaAnnotation.text("to", bound(most.get().value()))));
        } else {
            // Up to version 3.0, the exclusive limits were boolean flags.
            least.ifPresent(it ->
                    add(options.flag("exclusiveMinimum") ? GreaterThan.class : AtLeast.class, it));
            most.ifPresent(it ->
                    add(options.flag("exclusiveMaximum") ? LessThan.class : AtMost.class, it));
        }
        exclusive("exclusiveMinimum", GreaterThan.class);
        exclusive("exclusiveMaximum", LessThan.class);
        options.entry("multipleOf").ifPresent(it -> add(MultipleOf.class, it));
        String format = options.text("format");
        String greatest = UNSIGNED.get(format);
        if (greatest != null || format.equals("u128")) {
            YamlNode place = options.get("format").orElseThrow();
            unsigned(least, AtLeast.class, place, "0");
            if (greatest != null) {
                unsigned(most, AtMost.class, place, greatest);
            }
        }
        if (type.kind() == Kind.DATE || type.kind() == Kind.TIME || type.kind() == Kind.TIMESTAMP) {
            options.entry("format")
                    .filter(it -> !STANDARD_FORMATS.contains(it.value().text()))
                    .ifPresent(it ->
                            diagnostics.notEnforced(
                                    it.value().place(),
                                    "a date or time 'format' belongs to the source, not to the"
                                            + " contract",
                                    "specify it on the source, as in dates=\"dd/MM/yyyy\", and"
                                            + " add zone=\"…\" if the values have no time zone"));
        }
    }

    private void exclusive(String key, Class<?> annotation) {
        options.entry(key)
                .filter(it ->
                        !(it.value() instanceof YamlNode.Scalar scalar
                                && scalar.kind() == YamlNode.Kind.FLAG))
                .ifPresent(it -> add(annotation, it));
    }

    private void unsigned(
            Optional<Entry> stated, Class<?> annotation, YamlNode format, String bound) {
        if (stated.isEmpty() && rules.stream().noneMatch(it -> it.is(annotation))) {
            rules.add(
                    JavaAnnotation.of(
                            annotation,
                            format.place(),
                            "format",
                            JavaAnnotation.text("value", bound)));
        }
    }

    private void add(Class<?> annotation, Entry entry) {
        rules.add(
                JavaAnnotation.of(
                        annotation,
                        entry.value().place(),
                        entry.key(),
                        JavaAnnotation.text("value", bound(entry.value()))));
    }

    /** Converts a limit to the notation of the column's values. */
    private String bound(YamlNode value) {
        if (type.kind() != Kind.TIMESTAMP || value.text().endsWith("Z")) {
            return value.text();
        }
        try {
            TemporalAccessor moment =
                    MOMENT.parseBest(value.text(), OffsetDateTime::from, LocalDateTime::from);
            return moment instanceof OffsetDateTime zoned
                    ? zoned.toInstant().toString()
                    : LocalDateTime.from(moment).atZone(zone()).toInstant().toString();
        } catch (DateTimeException e) {
            // The contract compiler reports the invalid value.
            return value.text();
        }
    }

    private ZoneId zone() {
        String zone = options.text("defaultTimezone");
        return zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone);
    }
}
