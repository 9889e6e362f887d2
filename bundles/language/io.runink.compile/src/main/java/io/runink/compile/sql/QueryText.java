package io.runink.compile.sql;

import io.runink.api.dag.PartitionKey;
import io.runink.api.error.Location;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The query of an {@code sql} step.
 *
 * @param argument the argument that contains the query, or the name of its file
 * @param places the positions in the scenario
 * @param samples a value of each parameter
 */
public record QueryText(
        String sql,
        SourceText argument,
        boolean inFile,
        SourcePositions places,
        Map<String, BoundValue> samples) {

    private static final Pattern LINE_END = Pattern.compile("\n");

    /**
     * Matches a comment, a string literal or, in group 1, text that is treated as code: a quoted
     * name, a dollar-quoted string, or everything from a nested comment onward.
     */
    private static final Pattern QUOTED =
            Pattern.compile(
                    "(?s)--[^\n\r]*+|/\\*(?:[^*/]++|\\*(?!/)|/(?!\\*))*+\\*/|'[^']*+'"
                            + "|(?<![\\w$])[eE]'(?:[^'\\\\]++|\\\\.|'')*+'"
                            + "|(\"[^\"]*+\"|(?<![\\w$])(\\$\\w*+\\$).*?\\2|/\\*.*)");

    private static final Pattern STARS =
            Pattern.compile("(?i)\\bcolumns\\b|\\*\\s*(not|like|ilike|glob|similar)\\b");

    /**
     * Returns the query for any partition and parameter values, which all have the same types. A
     * parameter is analyzed as a volatile expression. DuckDB then neither folds away the columns
     * next to it nor accepts it where it would select columns, so the lineage holds for all values.
     */
    public String sample() {
        return ParameterSyntax.SQL.replace(
                PartitionKey.SAMPLE.fill(sql),
                samples,
                it -> "CAST(CAST(random() AS text) AS " + it.sqlType() + ")");
    }

    /** Returns whether the query contains a partition placeholder. */
    public boolean partitioned() {
        return !PartitionKey.placeholders(sql).isEmpty();
    }

    /** Returns whether a placeholder could select other columns in another partition. */
    public boolean variesByPartition() {
        if (!partitioned()) {
            return false;
        }
        String code =
                QUOTED.matcher(sql)
                        .replaceAll(it ->
                                it.group(1) != null ? Matcher.quoteReplacement(it.group()) : " ");
        return !PartitionKey.placeholders(code).isEmpty() || STARS.matcher(code).find();
    }

    /** Returns whether the query contains a word, given as a regular expression. */
    public boolean mentions(String word) {
        return Pattern.compile("(?i)\\b" + word + "\\b").matcher(sql).find();
    }

    /** Returns the location of a one-based line and column of {@link #sample}; 0 is unknown. */
    public Location place(int line, int column) {
        Matcher end = LINE_END.matcher(sql);
        int start = 0;
        for (int i = 1; i < line && end.find(); i++) {
            start = end.end();
        }
        String text = sql.substring(start).lines().findFirst().orElse("");
        // A filled placeholder shifts the rest of its line.
        boolean exact =
                PartitionKey.placeholders(text).isEmpty()
                        && samples.keySet().stream().noneMatch(it -> text.contains("{" + it + "}"));
        return place(start + (exact ? Math.clamp(column - 1, 0, text.length()) : 0));
    }

    /** Returns where the query most likely defines a result column; its start if it does not. */
    public Location place(String column) {
        String name = "\"?" + Pattern.quote(column) + "(?!\\w)";
        for (String before : new String[] {"(?i)\\bas\\s+", "(?i)(?<!\\w)"}) {
            Matcher found = Pattern.compile(before + "(" + name + ")").matcher(sql);
            if (found.find()) {
                return place(found.start(1));
            }
        }
        return place(0);
    }

    /** Returns the location of an offset in the query as written. */
    public Location place(int offset) {
        if (!inFile) {
            return argument.place(places, offset);
        }
        String before = sql.substring(0, offset);
        int line = (int) before.chars().filter(it -> it == '\n').count() + 1;
        return new Location(argument.text(), line, offset - before.lastIndexOf('\n'));
    }
}
