package io.runink.discover;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Discovery.Protection;
import io.runink.api.discover.Discovery.Schema;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Generates a contract from the schema that an external system declares. Has no side effects. */
final class SchemaProposal {

    /** Matches native string types, which need no explanatory comment. */
    private static final Pattern TEXTUAL = Pattern.compile("(?i).*(char|text|string).*");

    /** Matches native exact numeric types, for which a contract requires a precision. */
    private static final Pattern NUMERIC = Pattern.compile("(?i)(numeric|decimal|number)\\b.*");

    /** Matches native types whose text is never blank. */
    private static final Pattern FILLED =
            Pattern.compile(
                    "(?i)(uuid|jsonb?|numeric|decimal|interval|date|time|inet)\\b.*|.*\\[]");

    /** Matches the native types of dates that are strings only because of their values. */
    private static final Pattern DATED = Pattern.compile("date|timestamp.*zone");

    private static final Pattern TIME = Pattern.compile("time(\\(.*)? without time zone");

    /** The groups are the precision and the scale. */
    private static final Pattern DIGITS = Pattern.compile("\\((\\d{1,4})(?:, ?(-?\\d{1,4}))?\\)");

    private static final int PRECISION_MAX = 38;

    private static final int COMMENT_WIDTH = 88;

    private final Schema schema;
    private final Protection protection;
    private final List<DeclaredColumn> key;
    private final PersonalColumnNames people;
    private final List<String> names;
    private final List<JavaNames.Component> components;

    SchemaProposal(Schema schema, Protection protection) {
        this.protection = protection;
        this.schema = schema;
        this.names = schema.columns().stream().map(DeclaredColumn::name).toList();
        this.components =
                JavaNames.components(
                        names,
                        schema.replica() ? JavaNames.Spelling.ALL : JavaNames.Spelling.VALID);
        this.people = PersonalColumnNames.of(schema.name(), withoutFlags());
        List<DeclaredColumn> declared =
                schema.columns().stream()
                        .filter(it -> it.keyPosition() > 0)
                        .sorted(Comparator.comparingInt(DeclaredColumn::keyPosition))
                        .toList();
        // The other columns of such a key would not be unique.
        this.key = declared.stream().anyMatch(SchemaProposal::array) ? List.of() : declared;
    }

    Proposal propose() {
        String record = JavaNames.type(schema.name(), "Data");
        List<String> lines = schema.columns().stream().map(this::line).toList();
        List<String> marks = new ArrayList<>();
        if (schema.replica()) {
            marks.add("@Label(name = \"" + Schema.OWNER_LABEL + "\", value = \"source\")");
        }
        if (key.size() > 1) {
            List<String> columns = key.stream().map(it -> component(it).column()).toList();
            marks.add("@PrimaryKey(" + list(columns) + ")");
        }
        String java =
                ContractFile.text(
                        "Proposed from the column definitions in the external system.",
                        List.of(),
                        schema.name(),
                        marks,
                        record,
                        lines.isEmpty() ? "        String nothing" : String.join(",\n", lines));
        Map<String, List<String>> options = new TreeMap<>(schema.options());
        List<String> doubts = new ArrayList<>();
        if (schema.columns().stream().anyMatch(DeclaredColumn::local)
                && options.putIfAbsent("zone", List.of("UTC")) == null) {
            doubts.add(SourceFormats.LOCAL_DOUBT);
        }
        doubts.addAll(columnDoubts());
        List<String> personal =
                schema.columns().stream().filter(this::personal).map(DeclaredColumn::name).toList();
        return new Proposal(record, java, options, personal, doubts);
    }

    private List<String> columnDoubts() {
        Doubts doubts = new Doubts();
        for (DeclaredColumn column : schema.columns()) {
            String name = column.name();
            doubts.add(name, typeDoubt(column));
            doubts.add(name, ruleDoubt(column));
            doubts.add(name, JavaNames.numbering(name, component(column)));
            if (!protection.secret().isEmpty()) {
                doubts.masking(
                        name, samples(column), personal(column), mask(column) != ProposedMask.NONE);
            }
        }
        return doubts.sentences();
    }

    /** Returns what to say about a type that a contract cannot express; else nothing. */
    private static String typeDoubt(DeclaredColumn column) {
        String declared = column.nativeType();
        if (declared.matches("jsonb?\\[]")) {
            return "becomes a JSON array, in which a JSON null and an SQL NULL are the same";
        }
        if (column.type().kind() != Kind.STRING || declared.endsWith("[]")) {
            return "";
        }
        if (DATED.matcher(declared).matches()) {
            return "has an infinity or a year outside 1 to 9999, and remains a string";
        }
        if (TIME.matcher(declared).matches()) {
            return "has the time 24:00, and remains a string";
        }
        return NUMERIC.matcher(declared).matches() ? numberDoubt(declared) : "";
    }

    private static String numberDoubt(String declared) {
        String remedy = "declare @Decimal(precision = …, scale = …) BigDecimal";
        Matcher digits = DIGITS.matcher(declared);
        if (!digits.find()) {
            return "is %s without a precision and remains a string: if you know the precision, %s"
                    .formatted(declared, remedy);
        }
        int precision = Integer.parseInt(digits.group(1));
        int scale = digits.group(2) == null ? 0 : Integer.parseInt(digits.group(2));
        if (precision <= PRECISION_MAX && scale >= 0 && scale <= precision) {
            return "has values such as NaN, and remains a string";
        }
        String limit =
                precision > PRECISION_MAX
                        ? "at most " + PRECISION_MAX + " digits"
                        : "a scale from 0 to its precision";
        return "is %s and remains a string, because a decimal has %s: if its values fit one, %s"
                .formatted(declared, limit, remedy);
    }

    /**
     * Returns what to say about the declared rules that a contract does not allow; else nothing.
     */
    private static String ruleDoubt(DeclaredColumn column) {
        List<String> omitted = new ArrayList<>();
        if (array(column) && column.keyPosition() > 0) {
            omitted.add("the primary key");
        } else if (array(column) && column.unique()) {
            omitted.add("its uniqueness");
        }
        if (!column.values().isEmpty() && !enumerable(column)) {
            omitted.add("its list of values");
        }
        return omitted.isEmpty()
                ? ""
                : "is of type %s, so the contract omits %s"
                        .formatted(column.type(), String.join(" and ", omitted));
    }

    /** Returns whether a column becomes a list. Other nested columns are read as JSON text. */
    private static boolean array(DeclaredColumn column) {
        return column.type().element() != null && column.nativeType().endsWith("[]");
    }

    /** Returns the type of the values that a rule tests: in an array, that of its elements. */
    private static Kind tested(DeclaredColumn column) {
        DataType element = column.type().element();
        return (element != null && array(column) ? element : column.type()).kind();
    }

    private static boolean enumerable(DeclaredColumn column) {
        return tested(column) == Kind.STRING || tested(column).integer();
    }

    /** A flag such as {@code email_verified} says nothing about what the rows describe. */
    private List<String> withoutFlags() {
        return schema.columns().stream()
                .filter(it -> it.type().kind() != Kind.BOOLEAN)
                .map(DeclaredColumn::name)
                .toList();
    }

    private boolean personal(DeclaredColumn column) {
        return column.type().kind() != Kind.BOOLEAN
                && (people.contain(column.name())
                        || protection.linked().contains(column.name())
                        || samples(column).stream().anyMatch(PersonalValues::in));
    }

    private List<ColumnProfile> samples(DeclaredColumn column) {
        return protection.samples().stream().filter(it -> it.name().equals(column.name())).toList();
    }

    private ProposedMask mask(DeclaredColumn column) {
        return personal(column) && !protection.unmasked().contains(column.name())
                ? ProposedMask.of(javaType(column), key.contains(column), protection.secret())
                : ProposedMask.NONE;
    }

    private static String javaType(DeclaredColumn column) {
        DataType element = column.type().element();
        return element != null && array(column)
                ? RecordTypes.container(true, type(element))
                : type(column.type());
    }

    /** Returns whether the column can contain an empty or blank string. */
    private static boolean blank(DeclaredColumn column) {
        return column.type().kind() == Kind.STRING
                && (column.values().isEmpty()
                        ? !FILLED.matcher(column.nativeType()).matches()
                        : column.values().stream().anyMatch(String::isBlank));
    }

    private JavaNames.Component component(DeclaredColumn column) {
        return components.get(names.indexOf(column.name()));
    }

    private String line(DeclaredColumn column) {
        List<String> marks = new ArrayList<>();
        JavaNames.Component component = component(column);
        if (!component.annotation().isEmpty()) {
            marks.add(component.annotation());
        }
        ProposedMask mask = mask(column);
        if ((column.required() || key.contains(column)) && blank(column)) {
            marks.add("@Required(blank = true)");
        } else if (column.required() && !key.contains(column) && mask != ProposedMask.NULL) {
            marks.add("@Required");
        }
        if (key.equals(List.of(column))) {
            marks.add("@PrimaryKey");
        } else if (column.unique() && !array(column) && mask != ProposedMask.YEAR) {
            marks.add("@Unique");
        }
        if (personal(column)) {
            marks.add(mask.marks(protection.secret()));
        }
        // The target's column is created from these rules, which a pseudonym would violate.
        if (mask == ProposedMask.NONE && !column.values().isEmpty() && enumerable(column)) {
            marks.add("@OneOf(" + list(column.values()) + ")");
        } else if (mask == ProposedMask.NONE
                && column.length() > 0
                && tested(column) == Kind.STRING) {
            marks.add("@Length(max = " + column.length() + ")");
        }
        marks.add(javaType(column));
        return comment(column) + "        " + String.join(" ", marks) + " " + component.name();
    }

    private static String list(List<String> texts) {
        return texts.stream().map(JavaText::literal).collect(Collectors.joining(", ", "{", "}"));
    }

    /** Returns the Java type of a scalar, with its required annotation. */
    static String type(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> "Boolean";
            case INT8 -> "Byte";
            case INT16 -> "Short";
            case INT32 -> "Integer";
            case INT64 -> "Long";
            case FLOAT32 -> "Float";
            case FLOAT64 -> "Double";
            case DECIMAL ->
                    "@Decimal(precision = %d, scale = %d) BigDecimal"
                            .formatted(type.precision(), type.scale());
            case DATE -> "LocalDate";
            case TIME -> "LocalTime";
            case TIMESTAMP -> "Instant";
            case BYTES -> "byte[]";
            case STRING, STRUCT, LIST, MAP -> "String";
        };
    }

    /** Renders the column's comment and, where the Java type does not imply it, its native type. */
    private static String comment(DeclaredColumn column) {
        String type =
                column.type().kind() == Kind.STRING
                                && column.values().isEmpty()
                                && !column.nativeType().isEmpty()
                                && !TEXTUAL.matcher(column.nativeType()).matches()
                        ? "Declared as " + column.nativeType() + "."
                        : "";
        // Java translates Unicode escapes in comments, so an escaped newline could inject code.
        String words =
                (column.comment() + " " + type)
                        .replaceAll("[\\p{Cntrl}\\p{Cf}\\p{Zl}\\p{Zp}\\s]+", " ")
                        .replace("\\", "\\\\")
                        .strip();
        StringBuilder lines = new StringBuilder();
        while (!words.isEmpty()) {
            int blank =
                    words.length() <= COMMENT_WIDTH ? -1 : words.lastIndexOf(' ', COMMENT_WIDTH);
            int end = blank > 0 ? blank : words.length();
            lines.append("        // ").append(words, 0, end).append('\n');
            words = words.substring(end).strip();
        }
        return lines.toString();
    }
}
