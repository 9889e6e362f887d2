package io.runink.discover;

import io.runink.support.JavaText;
import java.util.Collection;
import java.util.List;

/** Renders the source file of a proposed contract. Has no side effects. */
final class ContractFile {

    private ContractFile() {}

    /**
     * Returns the file content.
     *
     * @param evidence a sentence that describes the basis of the proposal
     * @param parts the nested records, innermost first
     * @param name the dataset name
     * @param marks the record's annotations other than {@code @Contract}
     * @param record the record's simple name
     * @param components the text between the record's parentheses
     */
    static String text(
            String evidence,
            Collection<String> parts,
            String name,
            List<String> marks,
            String record,
            String components) {
        StringBuilder java = new StringBuilder("import io.runink.api.*;\n");
        java.append("import java.math.BigDecimal;\nimport java.time.*;\nimport java.util.List;\n\n")
                .append("// ")
                .append(evidence)
                .append("\n\n");
        parts.forEach(it -> java.append(it).append('\n'));
        java.append("@Contract(id = ")
                .append(JavaText.literal(JavaNames.id(name, "data")))
                .append(", version = \"1.0.0\")\n");
        marks.forEach(it -> java.append(it).append('\n'));
        return java.append("record ")
                .append(record)
                .append("(\n")
                .append(components)
                .append(") {}\n")
                .toString();
    }
}
