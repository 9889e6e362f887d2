package io.runink.discover;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.ColumnProfile.Frequent;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery.Dataset;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Discovery.Protection;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Infers a contract that all values of a dataset satisfy. Has no side effects. */
final class ContractProposal {

    /** Maximum number of distinct values in an enumeration. */
    private static final int ENUM_VALUES_MAX = 12;

    /** Minimum average number of occurrences per enumeration value. */
    private static final int ENUM_ROWS_MIN = 20;

    /**
     * Minimum number of rows for inferring a key. In fewer rows, distinct values can be a
     * coincidence.
     */
    private static final int KEY_ROWS_MIN = 10;

    private static final Pattern KEY =
            Pattern.compile(
                    "(?i:(^|.*[ _-])(id|key|code|uuid|no|nr|number|ref|reference))|.*[a-z]I[dD]$");

    /** The limits of a contract on its columns, and on a name in a dataset. */
    private static final int COLUMNS_MAX = 4_096;

    private static final int NAME_MAX = 1_000;

    private final Dataset dataset;
    private final Protection protection;
    private final String secret;
    private final Map<String, DeclaredColumn> declared = new HashMap<>();
    private final SourceFormats formats;
    private final String record;
    private final Doubts doubts = new Doubts();
    private final List<String> personal = new ArrayList<>();

    private final RecordTypes records;
    private final PersonalColumnNames people;

    private boolean keyed;

    /** Whether the top-level column that is being rendered is personal. */
    private boolean inPersonalColumn;

    /** Whether a timestamp column needs the option {@code zone}. */
    private boolean local;

    ContractProposal(Dataset dataset, Protection protection) {
        this.dataset = dataset;
        this.protection = protection;
        this.secret = protection.secret();
        dataset.findings().declared().forEach(it -> declared.put(it.name(), it));
        dataset.columns().stream()
                .filter(this::needsInference)
                .forEach(it -> declared.remove(it.name()));
        this.formats = SourceFormats.of(dataset, inferred());
        this.record = JavaNames.type(dataset.name(), "Data");
        this.records = new RecordTypes(record, doubts);
        this.people = PersonalColumnNames.of(dataset.name(), names(dataset.columns()));
    }

    private static List<String> names(List<ColumnProfile> columns) {
        return columns.stream().map(ColumnProfile::name).toList();
    }

    /**
     * Returns whether the values describe a column better than its declaration. A reader declares a
     * string for nested values that have no single type, and not every reader can keep a NaN.
     */
    private boolean needsInference(ColumnProfile column) {
        DeclaredColumn known = declared.get(column.name());
        return known != null
                && switch (known.type().kind()) {
                    case STRING -> column.members().stream().anyMatch(it -> it.present() > 0);
                    case FLOAT32, FLOAT64 ->
                            column.of(Form.TEXT) > 0
                                    && !dataset.findings()
                                            .options(dataset.options())
                                            .containsKey("non-finite");
                    default -> false;
                };
    }

    private List<ColumnProfile> inferred() {
        return dataset.columns().stream().filter(it -> !declared.containsKey(it.name())).toList();
    }

    /** Returns whether the contract is for a dataset of which only the first rows are known. */
    private boolean sample() {
        return !dataset.whole() && dataset.rows() > 0;
    }

    Proposal propose() {
        String body = components(dataset.columns(), "");
        String rows = count(dataset.rows()) + (dataset.whole() ? " rows" : " first rows");
        String evidence = "Proposed from " + rows + ". The comments describe those rows.";
        String java =
                ContractFile.text(
                        evidence,
                        records.sources(),
                        dataset.name(),
                        List.of(),
                        record,
                        body.isEmpty() ? "        String nothing" : body);
        List<String> sentences = doubts.sentences();
        Map<String, List<String>> options = options(sentences);
        if (sample()) {
            sentences.add(
                    "Only the first "
                            + count(dataset.rows())
                            + " rows were inspected. A run rejects later"
                            + " values of another type, and reads a code such as 007 in a numeric"
                            + " column as a number. To inspect more, specify --rows.");
        }
        return new Proposal(record, java, options, personal, sentences);
    }

    /** Returns the source options, and adds a sentence for each that is a guess. */
    private Map<String, List<String>> options(List<String> sentences) {
        Map<String, List<String>> options = dataset.findings().options(dataset.options());
        dataset.findings().choices().stream()
                .filter(it -> !it.reason().isEmpty())
                .forEach(it -> sentences.add(guess(it.option(), List.of(it.value()), it.reason())));
        List<String> decimal = List.of(formats.decimal());
        if (!formats.decimal().isEmpty() && options.putIfAbsent("decimal", decimal) == null) {
            String example = formats.decimal().equals(",") ? "1.234,5" : "1,234.5";
            sentences.add(guess("decimal", decimal, "numbers appear to be written as " + example));
        }
        List<String> dates = formats.patterns(inferred());
        if (!dates.isEmpty() && options.putIfAbsent("dates", dates) == null) {
            sentences.add(guess("dates", dates, "the dates fit only that notation"));
        }
        if (local && formats.zone() && options.putIfAbsent("zone", List.of("UTC")) == null) {
            sentences.add(SourceFormats.LOCAL_DOUBT);
        }
        return options;
    }

    private static String guess(String option, List<String> values, String reason) {
        String value =
                values.stream()
                        .map(it -> it.replace("\\", "\\\\").replace("\"", "\\\""))
                        .map(it -> it.matches("0|[1-9][0-9]*") ? it : "\"" + it + "\"")
                        .collect(Collectors.joining(", "));
        return "Check "
                + option
                + "="
                + (values.size() > 1 ? "[" + value + "]" : value)
                + " on the source: "
                + reason
                + ".";
    }

    /**
     * Renders a record's components, one per line, each preceded by a comment with its evidence.
     *
     * @param parent the path of the enclosing column, with a final period; empty at the top level
     */
    private String components(List<ColumnProfile> all, String parent) {
        Map<String, Long> names =
                all.stream()
                        .collect(Collectors.groupingBy(ColumnProfile::name, Collectors.counting()));
        Set<String> repeated = new HashSet<>();
        List<ColumnProfile> columns = new ArrayList<>();
        for (ColumnProfile column : all) {
            String name = column.name();
            long times = names.getOrDefault(name, 1L);
            if (times > 1) {
                if (repeated.add(name)) {
                    doubts.add(
                            parent + name,
                            "appears " + times + " times and is omitted: rename the duplicates");
                }
            } else if (name.isBlank() || name.length() > NAME_MAX) {
                doubts.add(
                        parent + name.substring(0, Math.min(name.length(), 40)),
                        "has an empty or very long name and is omitted: rename it in the file");
            } else if (columns.size() == COLUMNS_MAX) {
                doubts.add(
                        parent + name,
                        "is omitted, because a contract has at most "
                                + count(COLUMNS_MAX)
                                + " columns");
            } else {
                columns.add(column);
            }
        }
        List<JavaNames.Component> components =
                JavaNames.components(names(columns), JavaNames.Spelling.NECESSARY);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            ColumnProfile column = columns.get(i);
            if (parent.isEmpty()) {
                inPersonalColumn = personal(column);
                if (!secret.isEmpty()) {
                    doubts.masking(
                            column.name(),
                            List.of(column),
                            inPersonalColumn,
                            !protection.unmasked().contains(column.name()));
                }
            }
            DeclaredColumn known = parent.isEmpty() ? declared.get(column.name()) : null;
            int instants = records.instants();
            String type =
                    known == null
                            ? type(column, column.name(), parent + column.name(), parent.isEmpty())
                            : records.declared(known.type(), column);
            local |= known != null && known.local() && records.instants() > instants;
            if (!type.isEmpty()) {
                doubts.name(column.name(), components.get(i).column());
                doubts.add(
                        parent + column.name(),
                        JavaNames.numbering(column.name(), components.get(i)));
                lines.add(line(column, components.get(i), type, parent));
            }
        }
        return String.join(",\n", lines);
    }

    /** Returns the Java type with its annotations, or an empty string if none can be inferred. */
    private String type(ColumnProfile column, String name, String path, boolean top) {
        if (!column.members().isEmpty()) {
            return nested(column, name, path);
        }
        List<String> absent =
                top ? dataset.options().getOrDefault("missing", List.of()) : List.of();
        InferredType type =
                InferredType.of(column, top ? formats : SourceFormats.NESTED, sample(), absent);
        doubts.add(path, type.doubt());
        if (type.missing().stream().anyMatch(it -> !it.isBlank())) {
            String markers =
                    type.missing().stream()
                            .map(JavaText::literal)
                            .collect(Collectors.joining(", "));
            doubts.add(path, "has " + markers + " among its values, which @Missing reads as null");
        }
        if (top
                && !type.java().equals("String")
                && column.of(Form.POINT_OR_GROUP) > 0
                && formats.decimal().isEmpty()
                && SourceFormats.separator(dataset).equals(";")) {
            doubts.add(
                    path,
                    "has numbers such as 1.234, which are read with a decimal point; if the"
                            + " point groups digits, add decimal=\",\" to the source");
        }
        local |= top && type.java().equals("Instant") && formats.local(column) > 0;
        return type.annotated();
    }

    private String nested(ColumnProfile column, String name, String path) {
        ColumnProfile last = column.members().getLast();
        if (last.name().equals(ColumnProfile.MORE)) {
            doubts.add(
                    path,
                    "has too many members or levels and is omitted: declare its type manually");
            return "";
        }
        if (column.of(Form.OBJECT) == column.present()) {
            String value = MapValues.of(column).map(it -> type(it, name, path, false)).orElse("");
            if (!value.isEmpty()) {
                return RecordTypes.container(false, value);
            }
            return last.name().equals(ColumnProfile.ELEMENT) && last.present() == 0
                    ? RecordTypes.container(false, "String")
                    : records.nestedRecord(name, () -> components(column.members(), path + "."));
        }
        if (column.of(Form.ARRAY) == column.present()) {
            String element = type(last, name, path, false);
            return element.isEmpty() ? "" : RecordTypes.container(true, element);
        }
        doubts.add(
                path,
                "contains values with different structures and is omitted: declare its"
                        + " type manually");
        return "";
    }

    private String line(
            ColumnProfile column, JavaNames.Component component, String type, String parent) {
        boolean top = parent.isEmpty();
        List<String> marks = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        if (!component.annotation().isEmpty()) {
            marks.add(component.annotation());
        }
        boolean all =
                column.present() == column.rows()
                        && column.of(Form.BLANK) == 0
                        && !type.contains("@Missing");
        boolean empty = type.equals("byte[]") || dataset.options().containsKey("missing");
        boolean masked = top && inPersonalColumn && !protection.unmasked().contains(column.name());
        ProposedMask mask = ProposedMask.of(type, false, masked ? secret : "");
        if (all && dataset.whole() && top && column.rows() > 0 && !empty) {
            marks.addAll(mask == ProposedMask.NULL ? List.of() : List.of("@Required"));
        } else if (!all || !dataset.whole()) {
            remarks.add(
                    count(column.present() - column.of(Form.BLANK))
                            + " of "
                            + count(column.rows())
                            + " have a value");
        }
        if (top) {
            key(column, type, marks);
            if (inPersonalColumn) {
                marks.add(mask.marks(secret));
                personal.add(column.name());
            }
        }
        // These remarks quote values, and the contract is committed and embedded in DAGs.
        if (!inPersonalColumn) {
            choice(column, type, remarks);
        }
        String remark = remarks.isEmpty() ? "" : "        // " + String.join("; ", remarks) + "\n";
        String before = marks.isEmpty() ? "" : String.join(" ", marks) + " ";
        return remark + "        " + before + type + " " + component.name();
    }

    private void key(ColumnProfile column, String type, List<String> marks) {
        boolean apart =
                dataset.whole()
                        && column.rows() >= KEY_ROWS_MIN
                        && column.present() == column.rows()
                        && column.distinct() == column.rows();
        boolean keyLike = type.endsWith("Long") || type.endsWith("String");
        if (apart && keyLike && !keyed && KEY.matcher(column.name()).matches()) {
            marks.add("@Unique");
            keyed = true;
        }
    }

    /** A mask covers a whole column, so a personal member at any depth makes it personal. */
    private boolean personal(ColumnProfile column) {
        return people.contain(column.name())
                || protection.linked().contains(column.name())
                || PersonalValues.in(column);
    }

    /** Suggests possibly coincidental rules in comments, for a user who knows the data to adopt. */
    private void choice(ColumnProfile column, String type, List<String> remarks) {
        boolean few = column.distinct() > 1 && column.distinct() <= ENUM_VALUES_MAX;
        if (few
                && type.endsWith("String")
                && column.present() >= ENUM_ROWS_MIN * column.distinct()) {
            remarks.add(
                    "always one of "
                            + column.frequent().stream()
                                    .map(Frequent::text)
                                    .map(JavaText::literal)
                                    .collect(Collectors.joining(", "))
                            + ": add @OneOf({…}) to enforce this");
        } else if (type.endsWith("Long")
                || type.endsWith("BigDecimal")
                || type.endsWith("Double")) {
            // Other forms have string extremes, and 1.500 is an integer with a group separator.
            if (column.present() > 0
                    && !column.least().isEmpty()
                    && !(formats.decimal().equals(",") && column.of(Form.POINT_OR_GROUP) > 0)
                    && column.of(
                                    Form.WHOLE,
                                    Form.DECIMAL,
                                    Form.POINT_OR_GROUP,
                                    Form.SCIENTIFIC,
                                    Form.PRECISE)
                            == column.present()) {
                remarks.add("from " + plain(column.least()) + " to " + plain(column.most()));
            }
        }
    }

    /** Sanitizes a number for a comment, where a line break would inject Java code. */
    private static String plain(String value) {
        return value.replaceAll("[^0-9A-Za-z.,+:-]", "");
    }

    private static String count(long rows) {
        return String.format(Locale.ROOT, "%,d", rows);
    }
}
