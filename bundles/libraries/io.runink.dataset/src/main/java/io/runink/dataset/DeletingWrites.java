package io.runink.dataset;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.TaskNode;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.SinkColumns;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a run removes the rows that its inputs have lost. When in doubt, it does not. */
public final class DeletingWrites {

    private static final String NAME = "([\\w$.{}]+)";

    /** Comments, string literals and the bodies of functions. */
    private static final Pattern IGNORED =
            Pattern.compile("(?s)--[^\\n]*|/\\*.*?\\*/|'[^']*'|(\\$\\w*\\$).*?\\1");

    private static final Pattern QUOTES = Pattern.compile("[\"`\\[\\]]");

    /** A whole statement, with single spaces. The first group that matches lists its tables. */
    private static final Pattern EMPTYING =
            Pattern.compile(
                    "(?:truncate(?: table)?|drop (?:table|(?:materialized )?view)(?: if exists)?)"
                            + " ([\\w$.{}]+(?: ?, ?[\\w$.{}]+)*)"
                            + "(?: (?:restart identity|cascade|restrict|purge))*"
                            + "|delete from "
                            + NAME
                            + "|(?:create or replace (?:table|view)|insert overwrite into"
                            + "|refresh materialized view(?: concurrently)?) "
                            + NAME
                            + "(.*)");

    private static final Pattern READING =
            Pattern.compile(
                    "\\b(?:(?<!delete )from|join|using|clone"
                            + "|(?:as|alter|rename) table(?: if exists)?) "
                            + NAME);

    private static final Pattern QUALIFIED = Pattern.compile("[\\w${}]++(?:\\.[\\w${}]++)+");

    private DeletingWrites() {}

    /**
     * Returns why a sink without a change log does not receive its complete dataset.
     *
     * @param compiled the DAG with its placeholders
     * @param incremental the nodes that follow an incremental source
     */
    public static Optional<String> partial(
            Dag compiled,
            Node.Sink sink,
            Bindings bindings,
            Set<String> incremental,
            Schemes schemes) {
        return shared(compiled, sink, bindings)
                .or(() ->
                        Optional.of("the source is incremental")
                                .filter(_ -> incremental.contains(sink.name())))
                .or(() ->
                        new SinkColumns(compiled)
                                .rejectedKeys(sink).keySet().stream()
                                        .flatMap(
                                                it -> ofSource(compiled.node(it), schemes).stream())
                                        .findFirst());
    }

    /** Returns why other runs of the scenario may write other rows to a sink's table. */
    public static Optional<String> shared(Dag compiled, Node.Sink sink, Bindings bindings) {
        if (!bindings.partition().isEmpty()) {
            return Optional.of("the run reads one partition");
        }
        // A URI from --output takes no parameters, so it is the same for all values.
        String uri = bindings.replaced().getOrDefault(sink.name(), sink.uri());
        // Runs with different values would delete each other's rows from the same table.
        return Stream.of(ParameterBinding.used(compiled, bindings.parameters()).split(", ", -1))
                .map(it -> it.replaceFirst("=.*", ""))
                .filter(it -> !it.isEmpty() && !uri.contains("{" + it + "}"))
                .findFirst()
                .map(it -> "the scenario uses parameter '" + it + "', but the sink's URI does not");
    }

    private static Optional<String> ofSource(Node node, Schemes schemes) {
        if (TaskNode.of(node).isPresent()) {
            return Optional.of("the rows are the result of a task");
        }
        // A topic has a retention period, so even its first read may lack keys.
        return node instanceof Node.Source source && schemes.of(source.uri()).is(DatasetKind.TOPIC)
                ? Optional.of("the source is a topic")
                : Optional.empty();
    }

    /**
     * Returns whether the script of a task removes all earlier rows from a table that it writes.
     */
    public static boolean empties(TaskNode task, String uri) {
        return task.option("file")
                .or(() -> task.option("query"))
                // A script that reads the table may write its earlier rows again.
                .filter(_ -> !task.values(TaskNode.READS).contains(uri))
                .filter(it -> empties(it, uri))
                .isPresent();
    }

    static boolean empties(String script, String uri) {
        String table = normalized(uri).replace('/', '.');
        String code = normalized(IGNORED.matcher(script).replaceAll(" ")).replaceAll("\\s+", " ");
        Predicate<String> mayBeTable = it -> table.endsWith("." + it.strip());
        // A script that also qualifies the name may mean another table by the bare one.
        boolean ambiguous =
                QUALIFIED.matcher(code).results().map(MatchResult::group).anyMatch(mayBeTable);
        for (String statement : code.split(";", -1)) {
            Matcher emptying = EMPTYING.matcher(statement.strip());
            boolean matches = emptying.matches();
            String rest = matches ? Objects.requireNonNullElse(emptying.group(4), "") : statement;
            // The script may have saved the earlier rows, to write them again.
            if (READING.matcher(rest).results().map(it -> it.group(1)).anyMatch(mayBeTable)) {
                return false;
            }
            if (matches
                    && !rest.contains("deleting where")
                    && tables(emptying)
                            .filter(it -> !ambiguous || it.contains("."))
                            .anyMatch(mayBeTable)) {
                return true;
            }
        }
        return false;
    }

    private static Stream<String> tables(MatchResult emptying) {
        return Stream.of(emptying.group(1), emptying.group(2), emptying.group(3))
                .filter(Objects::nonNull)
                .flatMap(it -> Stream.of(it.split(",", -1)));
    }

    private static String normalized(String text) {
        return QUOTES.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
