package io.runink.support.run;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.files.UnreadFiles;
import io.runink.api.files.UnreadFiles.UnreadFile;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.Input;
import io.runink.api.run.RunReport.InputFile;
import io.runink.support.Sha256;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides the values of personal columns in the names of {@code name=value} directories. A report has
 * {@code contact=***}. A dead letter adds a code to that, because a replay must find its file.
 *
 * @param columns the normalized names of the personal columns
 * @param barn the Barn's ID, without which a code cannot be tested against a guessed value
 */
public record PersonalDirectories(Set<String> columns, String barn) {

    private static final String HIDDEN = "***";

    /** 64 bits, so that the codes of a million directories are very unlikely to collide. */
    private static final int CODE_LENGTH = 16;

    private static final Pattern CODED = Pattern.compile("\\*{3}[0-9a-f]{" + CODE_LENGTH + "}");

    private static final Pattern IN_PATH = Pattern.compile("(?<![^/])([^/=]+)=([^/]*)");

    /** A message quotes a path. Only a quote that is followed by a letter belongs to a value. */
    private static final Pattern IN_MESSAGE =
            Pattern.compile("(?<![^/'])([^/'=]+)=((?:[^/']++|'(?=[\\p{L}\\p{N}]))*+)");

    /** The values that stand for any value in a message. */
    private static final Pattern ANY = Pattern.compile("\\**|…");

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{N}]");

    public PersonalDirectories {
        columns = Set.copyOf(columns);
    }

    /** Finds the personal and masked columns of all sources of a pipeline. */
    public static PersonalDirectories of(Dag dag, String barn) {
        ColumnLabels labels = ColumnLabels.of(dag);
        Set<String> columns = new HashSet<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            for (Field it :
                    labels.marked(source.name(), dag.contract(source.contract())).fields()) {
                if (ColumnMarks.personal(it, dag.contracts())) {
                    Stream.concat(
                                    Stream.of(it.name(), it.component()),
                                    Stream.ofNullable(it.sourceName()))
                            .map(PersonalDirectories::column)
                            .forEach(columns::add);
                }
            }
        }
        return new PersonalDirectories(columns, barn);
    }

    /** Returns whether the {@code file} of a dead letter, which is not empty, means a path. */
    public static boolean means(String file, String path, String barn) {
        String named =
                file.contains(HIDDEN)
                        ? new PersonalDirectories(Set.of(), barn).like(List.of(file)).coded(path)
                        : path;
        return named.endsWith("/" + file);
    }

    /**
     * Returns a copy that names files as some dead letters do. Those of earlier releases hide
     * nothing, and those of an earlier contract may hide other columns.
     */
    public PersonalDirectories like(Collection<String> files) {
        Set<String> all = new HashSet<>();
        if (files.stream().allMatch(it -> coded(it).equals(it))) {
            all.addAll(columns);
        }
        files.stream()
                .flatMap(it -> IN_PATH.matcher(it).results())
                .filter(it -> CODED.matcher(it.group(2)).matches())
                .forEach(it -> all.add(column(it.group(1))));
        return new PersonalDirectories(all, barn);
    }

    /** Returns a path for a dead letter. Different paths remain different. */
    public String coded(String path) {
        return replace(IN_PATH, path, it -> CODED.matcher(it).matches() ? it : HIDDEN + code(it));
    }

    private String code(String value) {
        return Sha256.hex(barn + "/" + value).substring(0, CODE_LENGTH);
    }

    /** Returns a path for a report. */
    public String hidden(String path) {
        return replace(IN_PATH, path, _ -> HIDDEN);
    }

    /** Hides the values in the files, problems and warnings of a report. */
    public RunReport hidden(RunReport report) {
        return new RunReport(
                report.run(),
                report.herd(),
                report.status(),
                report.dag(),
                report.isolation(),
                report.rows(),
                report.steps(),
                report.outputs(),
                report.dlq(),
                report.millis(),
                report.problems().stream().map(this::hidden).toList(),
                report.rules(),
                report.warnings().stream().map(this::hidden).toList(),
                report.stages(),
                report.ruleTimes(),
                report.inputs().stream().map(this::hidden).toList(),
                report.balance());
    }

    private Input hidden(Input input) {
        UnreadFiles unread = input.unread();
        return new Input(
                input.name(),
                input.uri(),
                input.files().stream()
                        .map(it -> new InputFile(hidden(it.name()), it.bytes(), it.sha256()))
                        .toList(),
                input.more(),
                input.sha256(),
                unread == null
                        ? null
                        : new UnreadFiles(
                                unread.files().stream()
                                        .map(it -> new UnreadFile(hidden(it.name()), it.reason()))
                                        .toList(),
                                unread.more()));
    }

    private Problem hidden(Problem it) {
        return new Problem(
                it.code(),
                it.type(),
                it.exit(),
                it.place(),
                inMessage(it.message()),
                inMessage(it.remedy()));
    }

    /** Hides the values in the paths that a message contains. */
    public String inMessage(String text) {
        return replace(IN_MESSAGE, text, it -> ANY.matcher(it).matches() ? it : HIDDEN);
    }

    private String replace(Pattern directory, String text, UnaryOperator<String> value) {
        if (columns.isEmpty()) {
            return text;
        }
        return directory
                .matcher(text)
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                columns.contains(column(it.group(1)))
                                        ? it.group(1) + "=" + value.apply(it.group(2))
                                        : it.group()));
    }

    /** Keeps only letters and digits, so it covers every spelling that matches a column. */
    private static String column(String name) {
        String escaped = name.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
        return NO_WORD.matcher(URLDecoder.decode(escaped, StandardCharsets.UTF_8))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
