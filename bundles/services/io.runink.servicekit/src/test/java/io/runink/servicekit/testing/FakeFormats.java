package io.runink.servicekit.testing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import java.util.List;
import java.util.function.UnaryOperator;

/** Echoes the conversion request and reports a loss. */
public final class FakeFormats implements ContractFormats {

    @Override
    public List<Format> formats() {
        return List.of(new Format("odcs", true));
    }

    @Override
    public Outcome<String> write(ContractFile file, String format) {
        List<String> ids = file.contracts().stream().map(Contract::id).toList();
        return new Outcome.Done<>(
                format + " of " + ids + "\n", List.of(Samples.problem(ExitStatus.BAD_INPUT)));
    }

    @Override
    public Outcome<String> read(String format, String file, String text, Notation into) {
        return Outcome.done(into + " of " + format + ", " + text.lines().count() + " lines\n");
    }

    /** The format "neighbor" returns the file that its document names. */
    @Override
    public Outcome<String> read(
            String format,
            String file,
            String text,
            Notation into,
            UnaryOperator<String> neighbors) {
        return format.equals("neighbor")
                ? Outcome.done(neighbors.apply(text))
                : read(format, file, text, into);
    }
}
