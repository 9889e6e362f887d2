package io.runink.relational.task;

import static io.runink.relational.task.ScriptSyntax.MYSQL;
import static io.runink.relational.task.ScriptSyntax.ORACLE;
import static io.runink.relational.task.ScriptSyntax.POSTGRESQL;
import static io.runink.relational.task.ScriptSyntax.SQL_SERVER;

import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.BoundValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a script into statements as the database's own client does, and replaces parameters with
 * markers. The drivers cannot do this: they report no lines, and pgjdbc does not find the end of a
 * {@code BEGIN ATOMIC} body.
 */
final class ScriptParser {

    private static final Pattern WORD =
            Pattern.compile("[A-Za-z_[^\\x00-\\x7f]][\\w$[^\\x00-\\x7f]]*+");
    private static final Pattern DOLLAR_TAG =
            Pattern.compile("\\$(?:[A-Za-z_[^\\x00-\\x7f]][\\w[^\\x00-\\x7f]]*+)?\\$");
    private static final Pattern PARAMETER = Pattern.compile("\\{([A-Za-z_]\\w*+)}");
    private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!");
    private static final Pattern DELIMITER = Pattern.compile("(?i)DELIMITER[ \\t]++(\\S++)");
    private static final Pattern GO = alone("(?i:GO)");
    private static final Pattern SLASH = alone("/");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\.|''");
    private static final Pattern CLIENT_COPY = Pattern.compile("COPY .*(FROM STDIN|TO STDOUT) .*");
    private static final Pattern PL_SQL =
            Pattern.compile(
                    "(DECLARE|BEGIN|CREATE (OR REPLACE )?((NON)?EDITIONABLE )?"
                            + "(FUNCTION|PROCEDURE|PACKAGE|TRIGGER|TYPE)) ");

    private final ScriptSyntax syntax;
    private final String file;
    private final String text;
    private final Map<String, BoundValue> parameters;
    private final List<ScriptStatement> statements = new ArrayList<>();
    private final StringBuilder sql = new StringBuilder();
    private final StringBuilder words = new StringBuilder();
    private final List<BoundValue> values = new ArrayList<>();
    private String delimiter = ";";
    private String previousWord = "";
    private int at;
    private int line = 1;
    private int firstLine;
    private int parentheses;
    private int blocks;

    private ScriptParser(
            ScriptSyntax syntax, String file, String text, Map<String, BoundValue> parameters) {
        this.syntax = syntax;
        this.file = file;
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.parameters = parameters;
    }

    /** Returns the statements, of which there is at least one. */
    static List<ScriptStatement> parse(
            ScriptSyntax syntax, String file, String text, Map<String, BoundValue> parameters) {
        return new ScriptParser(syntax, file, text, parameters).parse();
    }

    private static Pattern alone(String token) {
        return Pattern.compile("(?m)^[ \\t]*+" + token + "[ \\t]*+(?:--.*+)?$");
    }

    private List<ScriptStatement> parse() {
        while (at < text.length()) {
            if (!separator() && !comment()) {
                token();
            }
        }
        if (parentheses > 0 || blocks > 0) {
            line = firstLine;
            throw invalid("a parenthesis or BEGIN ATOMIC is not closed", "close it");
        }
        end(0);
        if (statements.isEmpty()) {
            line = 0;
            throw invalid("the script contains no statement", "add one");
        }
        return List.copyOf(statements);
    }

    private boolean separator() {
        String found =
                switch (syntax) {
                    case POSTGRESQL, SNOWFLAKE -> "";
                    case MYSQL -> sql.isEmpty() ? match(DELIMITER) : "";
                    case SQL_SERVER -> match(GO);
                    case ORACLE -> match(SLASH);
                };
        if (!found.isEmpty()) {
            if (syntax == MYSQL) {
                delimiter = found.substring("DELIMITER".length()).strip();
            }
            end(found.length());
            return true;
        }
        boolean ends =
                text.startsWith(delimiter, at)
                        && syntax != SQL_SERVER
                        && parentheses <= 0
                        && blocks == 0
                        && !(syntax == ORACLE && PL_SQL.matcher(words).lookingAt());
        if (ends) {
            end(delimiter.length());
        }
        return ends;
    }

    private void end(int skipped) {
        if (!sql.isEmpty()) {
            Location place = new Location(file, firstLine, 0);
            if (syntax == POSTGRESQL && CLIENT_COPY.matcher(words).matches()) {
                line = firstLine;
                throw invalid("COPY cannot use STDIN or STDOUT in a task", "use a source or sink");
            }
            statements.add(
                    new ScriptStatement(
                            place, sql.toString().strip(), List.copyOf(values), words.toString()));
        }
        at += skipped;
        sql.setLength(0);
        words.setLength(0);
        values.clear();
        previousWord = "";
        parentheses = 0;
    }

    /**
     * Consumes white space or a comment. Within a statement, it is retained for hints and lines.
     */
    private boolean comment() {
        String found =
                Character.isWhitespace(text.charAt(at))
                        ? text.substring(at, at + 1)
                        : text.startsWith("/*", at) ? blockComment() : match(syntax.comment);
        if (syntax == MYSQL && EXECUTED_COMMENT.matcher(found).lookingAt()) {
            // The server executes the content, so it counts as an unknown keyword.
            if (words.isEmpty()) {
                words.append("/*! ");
            }
            take(found, found);
        } else if (!found.isEmpty()) {
            take(found, sql.isEmpty() ? "" : found);
        }
        return !found.isEmpty();
    }

    private String blockComment() {
        boolean nests = syntax == POSTGRESQL || syntax == SQL_SERVER;
        int depth = 1;
        int end = at + 2;
        while (depth > 0) {
            if (end >= text.length()) {
                throw invalid("a comment is not closed", "add */");
            }
            int change =
                    text.startsWith("*/", end) ? -1 : nests && text.startsWith("/*", end) ? 1 : 0;
            depth += change;
            end += change == 0 ? 1 : 2;
        }
        return text.substring(at, end);
    }

    private void token() {
        String quoted = quoted();
        String word = match(WORD);
        String parameter = match(PARAMETER);
        if (!quoted.isEmpty()) {
            rejectParameters(quoted);
            take(quoted, syntax == POSTGRESQL ? withoutDoubledQuotes(quoted) : quoted);
        } else if (!word.isEmpty()) {
            // In END$$, the delimiter is not part of the word.
            int end = delimiter.startsWith("$") ? word.indexOf(delimiter) : -1;
            word(end > 0 ? word.substring(0, end) : word);
        } else if (!parameter.isEmpty()) {
            parameter(parameter);
        } else {
            symbol(text.substring(at, at + 1));
        }
    }

    private String quoted() {
        String tag = syntax == POSTGRESQL ? match(DOLLAR_TAG) : "";
        if (tag.isEmpty()) {
            return match(syntax.quoted);
        }
        int end = text.indexOf(tag, at + tag.length());
        if (end < 0) {
            throw invalid("a dollar-quoted string is not closed", "add the closing tag");
        }
        return text.substring(at, end + tag.length());
    }

    private void rejectParameters(String quoted) {
        for (String name : parameters.keySet()) {
            if (quoted.contains("{" + name + "}")) {
                throw invalid(
                        "parameter '" + name + "' is inside quotes, where it cannot be bound",
                        "write it without quotes, as in: name LIKE {" + name + "} || '%'");
            }
        }
    }

    /** In an escape string, pgjdbc ignores the backslashes that follow a doubled quote. */
    private static String withoutDoubledQuotes(String literal) {
        if (Character.toUpperCase(literal.charAt(0)) != 'E') {
            return literal;
        }
        String content =
                ESCAPE.matcher(literal.substring(2, literal.length() - 1))
                        .replaceAll(it ->
                                Matcher.quoteReplacement(
                                        it.group().equals("''") ? "\\'" : it.group()));
        return "E'" + content + "'";
    }

    private void word(String found) {
        String word = found.toUpperCase(Locale.ROOT);
        // After a dot or AS, a keyword is a column name.
        boolean keyword = !previousWord.equals("AS") && (at == 0 || text.charAt(at - 1) != '.');
        if (syntax == POSTGRESQL && parentheses == 0 && keyword) {
            if (word.equals("ATOMIC") && previousWord.equals("BEGIN")) {
                blocks++;
            } else if (blocks > 0) {
                blocks += word.equals("CASE") ? 1 : word.equals("END") ? -1 : 0;
            }
        }
        previousWord = word;
        words.append(word).append(' ');
        take(found, found);
    }

    private void parameter(String found) {
        BoundValue value = parameters.get(found.substring(1, found.length() - 1));
        if (value == null) {
            throw invalid("'" + found + "' is not a parameter", "declare it with @parameter");
        }
        values.add(value);
        take(found, syntax == POSTGRESQL ? "CAST(? AS " + value.sqlType() + ")" : "?");
    }

    private void symbol(String found) {
        switch (found) {
            case "(" -> parentheses++;
            case ")" -> parentheses--;
            case "'", "\"" -> throw invalid("a quote is not closed", "add the closing quote");
            case "\\" -> {
                if (syntax == POSTGRESQL) {
                    throw invalid(
                            "psql commands are not SQL",
                            "remove the command, or run psql in a 'command' task");
                }
            }
            default -> {}
        }
        // PostgreSQL has operators such as ?|, which pgjdbc requires to be escaped.
        take(found, syntax == POSTGRESQL && found.equals("?") ? "??" : found);
    }

    private void take(String found, String written) {
        if (sql.isEmpty()) {
            firstLine = line;
        }
        sql.append(written);
        at += found.length();
        line += (int) found.chars().filter(it -> it == '\n').count();
    }

    /** Returns the match at the current position, or an empty string. */
    private String match(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length()).useAnchoringBounds(false);
        return matcher.lookingAt() ? matcher.group() : "";
    }

    private RuninkException invalid(String problem, String remedy) {
        return new RuninkException(
                ScriptError.INVALID.at(new Location(file, line, 0), problem, remedy));
    }
}
