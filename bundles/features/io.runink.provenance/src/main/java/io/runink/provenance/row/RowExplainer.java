package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.origin.RowPart;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.service.DataValue;
import io.runink.service.preview.BucketQueues;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import io.runink.service.provenance.RowProvenance.RowRoute;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.service.provenance.RowVerdict;
import io.runink.service.quarantine.DeadLetter;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.TableSources;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains the origin of a row in an output file or dead-letter file. */
public record RowExplainer(ServiceContext context, Supplier<BucketQueues> buckets) {

    public RowExplanation explain(RowLocation row) {
        ProducingRun writer = ProducingRun.of(context, row);
        Dag dag = pipeline(writer.run());
        try {
            OutputFile file = writer.file();
            return file == null
                    ? rejected(row, writer.run(), dag)
                    : written(
                            row,
                            writer,
                            number(
                                    row,
                                    OutputFormat.of(dag, writer.run(), writer.node()),
                                    file.rows()),
                            dag);
        } catch (IOException e) {
            throw AtomicFile.unreadable(row.shown(), e);
        }
    }

    /** Explains a row of any output by its number, from 1, in the order of writing. */
    RowExplanation numbered(RunRecord run, String output, String uri, long number) {
        Dag dag = pipeline(run);
        try {
            if (dag.node(output) instanceof Node.Dlq) {
                Path copy = buckets.get().retain(context.caller(), run);
                return rejected(new RowLocation(copy, uri, number), run, dag);
            }
            return written(
                    new RowLocation(DatasetUri.DISCARD, uri, number),
                    new ProducingRun(run, output, null),
                    number - 1,
                    dag);
        } catch (IOException e) {
            throw AtomicFile.unreadable(uri, e);
        }
    }

    /** Returns the DAG with the datasets that the run actually used. */
    private Dag pipeline(RunRecord run) {
        Dag dag = DagStore.open(context, run.dagDigest()).dag();
        return Bindings.of(run).partitioned("").effective(dag);
    }

    private RowExplanation written(RowLocation row, ProducingRun writer, long number, Dag dag)
            throws IOException {
        OutputFile file = writer.file();
        RowIndex index = index(writer.run(), row);
        int sink = dag.nodes().indexOf(dag.node(writer.node()));
        long inAll =
                file == null || file.part() == 0
                        ? number
                        : index.row(sink, new RowPart(file.part(), number)).orElse(Long.MAX_VALUE);
        RowOrigin origin =
                index.origin(sink, inAll)
                        .orElseThrow(() -> noOrigin(row, writer.run(), "does not cover that row"));
        if (!(dag.nodes().get(origin.source()) instanceof Node.Source source)) {
            throw new IllegalStateException("node " + origin.source() + " is not a source");
        }
        RowRoute route = route(writer.run(), dag, source.name(), writer.node());
        return new RowExplanation(
                row.shown(),
                row.line(),
                RowVerdict.WRITTEN,
                writer.run().run(),
                writer.run().scenario(),
                SourceRows.after(
                        dag, route, SourceRows.of(context.workspace(), source, index, origin)),
                isTable(dag, source.name()),
                route,
                writer.node(),
                number + 1,
                null,
                null,
                null);
    }

    /**
     * Returns the number of the row at an address, from 0.
     *
     * @param rows the number of rows in the file; negative if unknown
     */
    private static long number(RowLocation row, OutputFormat format, long rows) throws IOException {
        long number = format.row(row.file(), row.line());
        if (number < 0 || (rows >= 0 && number >= rows)) {
            throw WhyError.NO_ROW.exception(
                    "'"
                            + row
                            + "' is not a row: the file has "
                            + (rows < 0 ? "fewer" : rows)
                            + " rows"
                            + (format == OutputFormat.CSV ? " after its header" : ""),
                    "specify a line that contains a row");
        }
        return number;
    }

    private RowIndex index(RunRecord run, RowLocation row) {
        try {
            return RowIndex.read(context.kernel().home(), run.run())
                    .orElseThrow(() -> noOrigin(row, run, "does not exist"));
        } catch (IOException e) {
            throw noOrigin(row, run, "cannot be read (" + e.getMessage() + ")");
        }
    }

    private static RuntimeException noOrigin(RowLocation row, RunRecord run, String why) {
        return WhyError.NO_ORIGIN.exception(
                "the origin of '"
                        + row
                        + "' is unknown: the row index of run '"
                        + run.run()
                        + "' "
                        + why,
                "run the scenario again, and specify a row of the new output");
    }

    private RowExplanation rejected(RowLocation row, RunRecord run, Dag dag) throws IOException {
        RejectedRow rejected =
                line(row)
                        .flatMap(it -> RejectedRow.read(dag, it))
                        .filter(it -> it.letter().run().equals(run.run()))
                        .orElseThrow(() ->
                                WhyError.NO_REJECTION.exception(
                                        "'"
                                                + row
                                                + "' is not a row that run '"
                                                + run.run()
                                                + "' rejected",
                                        "specify a line of a JSON dead-letter queue; 'runi"
                                                + " quarantine "
                                                + run.run()
                                                + "' shows them"));
        RowIndex index = RowIndex.read(context.kernel().home(), run.run()).orElse(null);
        DeadLetter letter = rejected.letter();
        RowRoute route = route(run, dag, letter.source(), letter.step());
        return new RowExplanation(
                row.shown(),
                row.line(),
                RowVerdict.REJECTED,
                run.run(),
                run.scenario(),
                SourceRows.after(dag, route, from(dag, rejected, index)),
                isTable(dag, letter.source()),
                route,
                null,
                null,
                letter.step(),
                letter.record().value() == null ? new DataValue("") : letter.record(),
                rejected.rules());
    }

    private SourceRow from(Dag dag, RejectedRow rejected, @Nullable RowIndex index) {
        DeadLetter letter = rejected.letter();
        if (dag.node(letter.source()) instanceof Node.Source source) {
            return index == null
                    ? SourceRows.of(source, letter.file(), letter.line(), false)
                    : SourceRows.of(
                            context.workspace(), source, index, rejected.origin(dag, index));
        }
        throw new IllegalStateException("'" + letter.source() + "' is not a source");
    }

    private static Optional<String> line(RowLocation row) throws IOException {
        try (Stream<String> lines = Files.lines(row.file(), StandardCharsets.UTF_8)) {
            return lines.skip(row.line() - 1).findFirst();
        }
    }

    private boolean isTable(Dag dag, String source) {
        return TableSources.of(dag, context.plugins().schemes()).contains(source);
    }

    private RowRoute route(RunRecord run, Dag dag, String from, String to) {
        return RowPath.of(dag, from, to, context.plugins().installed(), run.report());
    }
}
