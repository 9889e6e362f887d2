package io.runink.synth;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.synth.Golden;
import io.runink.api.synth.Synthesizer;
import io.runink.synth.constraint.RowCounts;
import io.runink.synth.contract.Enforcement;
import io.runink.synth.contract.RowGeneratorFactory;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.FileFormat;
import io.runink.synth.file.GoldenFiles;
import io.runink.synth.mutation.Mutation;
import io.runink.synth.mutation.Mutations;
import io.runink.synth.random.Reservoir;
import io.runink.synth.random.Seed;
import io.runink.synth.random.StratifiedRows;
import io.runink.synth.reference.ReferencedKeys;
import io.runink.synth.row.Overrides;
import io.runink.synth.row.RowGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Generates one golden file and its labels. */
final class Synthesis {

    /**
     * More rows than any golden file needs, and small enough that two counts multiply in 64 bits.
     */
    private static final long ROWS_MAX = 1_000_000_000;

    private static final long PROGRESS_ROWS = 50_000;

    private final Synthesizer.Request request;
    private final Golden golden;
    private final Seed seed;

    Synthesis(Synthesizer.Request request) {
        this.request = request;
        this.golden = new Golden(request.golden());
        this.seed = Seed.of(request.seed());
    }

    Synthesizer.Report run(LongConsumer progress) {
        long invalid = invalidRows();
        long valid = request.rows() - invalid;
        Dag dag = request.compiled().dag();
        Node.Source source = golden.source(dag, request.workspace(), SynthError.SOURCE_UNCLEAR);
        FileFormat format = FileFormat.of(request.compiled().dag(), source, golden.file());
        RowGeneratorFactory factory =
                new RowGeneratorFactory(
                        request.compiled(),
                        Enforcement.of(dag, source),
                        format,
                        new RowCounts(request.rows(), valid, valid, request.now()),
                        new ReferencedKeys(request),
                        seed);
        RowGenerator rows = factory.create(dag.contract(source.contract()));
        if (!factory.problems().isEmpty()) {
            throw new RuninkException(factory.problems());
        }
        List<Mutation> mutations = invalid == 0 ? List.of() : Mutations.of(rows);
        if (invalid > 0 && mutations.isEmpty()) {
            throw nothingToBreak(rows.contract());
        }
        return write(rows, format, invalid, new ArrayList<>(mutations), progress);
    }

    private long invalidRows() {
        BigDecimal percent = request.invalidPercent();
        if (request.rows() < 1 || request.rows() > ROWS_MAX) {
            throw SynthError.AMOUNT.exception(
                    "the number of rows is '" + request.rows() + "', expected 1 to " + ROWS_MAX,
                    "set --rows to a number in that range");
        }
        if (percent.signum() < 0 || percent.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw SynthError.AMOUNT.exception(
                    "the percentage of invalid rows is '"
                            + percent.toPlainString()
                            + "', expected 0 to 100",
                    "set --invalid to a number in that range");
        }
        return BigDecimal.valueOf(request.rows())
                .multiply(percent)
                .movePointLeft(2)
                .setScale(0, RoundingMode.DOWN)
                .longValueExact();
    }

    private static RuninkException nothingToBreak(Contract contract) {
        return SynthError.NOTHING_TO_BREAK.exception(
                "cannot generate invalid rows, because contract '"
                        + contract.name()
                        + "' has no rule that a row can violate",
                "use '--invalid 0', or add a rule to the contract");
    }

    private Synthesizer.Report write(
            RowGenerator rows,
            FileFormat format,
            long invalid,
            List<Mutation> turn,
            LongConsumer progress) {
        SortedMap<String, Long> byRule = new TreeMap<>();
        StratifiedRows invalidRows =
                new StratifiedRows(request.rows(), invalid, seed.derive("spread"));
        Reservoir validRows = new Reservoir();
        Seed sampling = seed.derive("sample");
        Seed breaking = seed.derive("break");
        StringBuilder line = new StringBuilder();
        try (GoldenFiles files = GoldenFiles.create(golden)) {
            long firstLine = 1;
            if (format == FileFormat.CSV) {
                rows.csvHeader(line);
                files.golden(line.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
                firstLine = 2;
            }
            for (long row = 0; row < request.rows(); row++) {
                Overrides overrides = null;
                if (invalidRows.contains(row)) {
                    Broken broken = broken(turn, row, breaking.at(row), validRows, rows.contract());
                    overrides = broken.overrides();
                    byRule.merge(broken.rule(), 1L, Long::sum);
                    files.label(new Golden.Label(firstLine + row, broken.rule()));
                } else {
                    validRows.add(row, sampling);
                }
                files.golden(row(rows, format, line, row, overrides));
                if ((row + 1) % PROGRESS_ROWS == 0 || row + 1 == request.rows()) {
                    progress.accept(row + 1);
                }
            }
            files.publish();
        } catch (IOException e) {
            throw SynthError.NOT_WRITTEN.exception(
                    "'" + golden.file() + "' cannot be written (" + GoldenFiles.reason(e) + ")",
                    "free up disk space, or specify another location; nothing was changed");
        }
        return new Synthesizer.Report(
                request.rows(),
                invalid,
                byRule,
                List.of(golden.file().toString(), golden.labels().toString()));
    }

    private record Broken(String rule, Overrides overrides) {}

    /** Applies the mutations round-robin. One that does not fit this row stays first in line. */
    private static Broken broken(
            List<Mutation> turn,
            long row,
            SplittableRandom random,
            Reservoir validRows,
            Contract contract) {
        Iterator<Mutation> waiting = turn.iterator();
        while (waiting.hasNext()) {
            Mutation mutation = waiting.next();
            Overrides overrides = mutation.overrides(row, random, validRows);
            if (overrides != null) {
                waiting.remove();
                turn.add(mutation);
                return new Broken(mutation.rule(), overrides);
            }
        }
        throw nothingToBreak(contract);
    }

    private static byte[] row(
            RowGenerator rows,
            FileFormat format,
            StringBuilder line,
            long row,
            @Nullable Overrides overrides) {
        line.setLength(0);
        if (format == FileFormat.CSV) {
            rows.csv(line, row, overrides);
            line.append("\r\n");
        } else {
            rows.json(line, row, overrides);
            line.append('\n');
        }
        return line.toString().getBytes(StandardCharsets.UTF_8);
    }
}
