package io.runink.authoring.odcs.record;

import io.runink.authoring.contract.schema.ColumnName;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Derives Java names from the names of ODCS objects and properties. */
public final class JavaNames {

    /** Leaves space for underscores within the 63-character limit on column names. */
    private static final int LENGTH_MAX = 48;

    /** Methods that every record has. Java forbids these as component names. */
    private static final Set<String> METHODS =
            Set.of(
                    "clone",
                    "finalize",
                    "getClass",
                    "hashCode",
                    "notify",
                    "notifyAll",
                    "toString",
                    "wait");

    /** Type names used by the generated code, which a record of the same name would shadow. */
    private static final Set<String> USED =
            Set.of(
                    "Action",
                    "BigDecimal",
                    "Boolean",
                    "Byte",
                    "Double",
                    "Enum",
                    "Float",
                    "Instant",
                    "Integer",
                    "List",
                    "LocalDate",
                    "LocalTime",
                    "Long",
                    "Map",
                    "Object",
                    "Record",
                    "Short",
                    "String");

    private static final Pattern TYPE = Pattern.compile("[A-Z][A-Za-z0-9]{0,99}");

    private JavaNames() {}

    /**
     * Returns a component name, such as {@code orderId} for {@code order_id} or {@code Order ID}.
     */
    static String component(String name, Predicate<String> taken) {
        List<String> words = new ArrayList<>(JavaText.words(name));
        if (words.isEmpty() || !Character.isLetter(words.getFirst().charAt(0))) {
            words.addFirst("column");
        }
        StringBuilder made = new StringBuilder(words.getFirst());
        words.stream().skip(1).forEach(it -> made.append(JavaText.capital(it)));
        made.setLength(Math.min(made.length(), LENGTH_MAX));
        String first = made.toString();
        if (SourceVersion.isKeyword(first) || METHODS.contains(first)) {
            first += "Value";
        }
        return free(first, taken);
    }

    /**
     * Returns a record name, such as {@code OrderLines} for {@code order_lines}. A Java type name
     * is retained.
     */
    public static String type(String name) {
        StringBuilder made = new StringBuilder();
        if (TYPE.matcher(name).matches()) {
            made.append(name);
        } else {
            JavaText.words(name).forEach(it -> made.append(JavaText.capital(it)));
            made.setLength(Math.min(made.length(), LENGTH_MAX));
        }
        if (made.isEmpty() || !Character.isLetter(made.charAt(0))) {
            made.insert(0, "Data");
        }
        String type = made.toString();
        return USED.contains(type) || CheckAnnotations.named(type) ? type + "Data" : type;
    }

    static String free(String name, Predicate<String> taken) {
        String free = name;
        for (int number = 2; taken.test(free); number++) {
            free = name + number;
        }
        return free;
    }

    /** Returns a label name, such as {@code data-product} for {@code dataProduct}. */
    static String label(String name) {
        return String.join("-", JavaText.words(name));
    }

    /** Returns the default contract ID for a record name. */
    public static String id(String type) {
        return ColumnName.kebab(type);
    }
}
