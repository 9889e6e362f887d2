package io.runink.service.provenance;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.service.Caller;
import io.runink.service.DataValue;
import io.runink.service.InputFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains where a row came from, and why a row is missing. */
public interface RowProvenance {

    /** Explains a line of an output file or dead-letter file. */
    RowExplanation explainLine(Caller caller, FileLine line);

    /** Explains a row that is specified by its run, for callers without access to the files. */
    RowExplanation explainRow(Caller caller, OutputRowQuery query);

    /** Searches the sources of a run for a value, and reports what happened to those rows. */
    MissingRows findMissing(Caller caller, MissingRowQuery query);

    /** A line of a file, from 1; the number of a row if the format has no lines. */
    record FileLine(InputFile file, long line) {}

    /**
     * A row that a run wrote.
     *
     * @param output a sink, or {@code dlq}; empty for the first sink
     * @param row from 1
     */
    record OutputRowQuery(String id, String output, long row) {}

    /**
     * The row to search for.
     *
     * @param id the run; null for the latest run of the scenario
     * @param scenario null for the latest run in the caller's workspace
     * @param output the sink that lacks the row; empty for all
     * @param key the value of the primary key, or {@code column=value}
     */
    record MissingRowQuery(
            @Nullable String id, @Nullable String scenario, String output, String key) {}

    /**
     * The origin of a written row, with {@code output} and {@code row}, or of a rejected row, with
     * {@code rejectedBy}, {@code record} and {@code rules}.
     *
     * @param fromTable whether the source is a table, so that the line is only a position in a read
     */
    record RowExplanation(
            String file,
            long line,
            RowVerdict verdict,
            String run,
            String scenario,
            SourceRow from,
            boolean fromTable,
            @JsonUnwrapped RowRoute route,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String output,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long row,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String rejectedBy,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DataValue record,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ViolatedRule> rules) {

        /** Explains a row whose source is not a table. */
        public RowExplanation(
                String file,
                long line,
                RowVerdict verdict,
                String run,
                String scenario,
                SourceRow from,
                RowRoute route,
                @Nullable String output,
                @Nullable Long row,
                @Nullable String rejectedBy,
                @Nullable DataValue record,
                @Nullable List<ViolatedRule> rules) {
            this(
                    file,
                    line,
                    verdict,
                    run,
                    scenario,
                    from,
                    false,
                    route,
                    output,
                    row,
                    rejectedBy,
                    record,
                    rules);
        }
    }

    /**
     * The route of a row through a DAG.
     *
     * @param combinedBy the steps that merge rows; a merged row has the origin of the first one,
     *     except after a query, where its file and line are unknown
     * @param otherSources the sources of the other merged rows
     */
    record RowRoute(List<RouteStep> steps, List<String> combinedBy, List<String> otherSources) {}

    /**
     * A node that a row passed.
     *
     * @param contract the contract that is enforced there; empty for none
     * @param rules the number of its rules
     * @param when the condition for reaching the node; empty for none
     */
    record RouteStep(String step, String does, String contract, int rules, String when) {}

    /**
     * A row of a source.
     *
     * @param uri as the scenario specifies it
     * @param file null if the source is an external system, or if a query lost the origin
     * @param line or the position in the external system; null if a step did not report it
     * @param changed whether the file has changed, so that the line may now contain another row
     */
    record SourceRow(
            String source,
            String uri,
            @Nullable String file,
            @Nullable Long line,
            boolean changed) {}

    /**
     * A rule that a row violated.
     *
     * @param field empty if the rule applies to the whole row
     * @param found masked if personal; null for no value
     * @param change what would have let the row pass
     */
    record ViolatedRule(
            String rule, String field, @Nullable String found, String expected, String change) {}

    /** The rows that have the value, and the sources that were searched. */
    record MissingRows(
            String run,
            String scenario,
            List<String> sources,
            RowVerdict verdict,
            List<RowOutcome> rows) {}

    /**
     * What happened to one row.
     *
     * @param run the run that read it, which is another one if the source is incremental
     */
    record RowOutcome(
            RowVerdict verdict,
            SourceRow from,
            List<OutputLocation> written,
            @Nullable String rejectedBy,
            List<ViolatedRule> rules,
            List<RowLoss> lost,
            @JsonIgnore String run) {}

    /**
     * The location of a row in an output.
     *
     * @param file or the URI of a dataset in an external system
     * @param line null if the output is not a file, or has changed since the run
     * @param row from 1
     */
    record OutputLocation(String output, String file, @Nullable Long line, long row) {}

    /**
     * A node that did not pass a row on.
     *
     * @param outputs the sinks that lack the row as a result
     */
    record RowLoss(String step, RowVerdict how, String does, List<String> outputs) {}
}
