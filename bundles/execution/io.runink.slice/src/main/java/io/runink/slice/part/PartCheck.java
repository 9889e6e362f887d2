package io.runink.slice.part;

import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.SummedCheck;
import io.runink.spi.contract.Violations;
import java.util.Optional;
import java.util.function.Consumer;

/** Wraps a dataset check that sees only one part: it reports its state instead of a conclusion. */
record PartCheck(SummedCheck check, Consumer<byte[]> states) implements Check {

    @Override
    public String expected() {
        return check.expected();
    }

    @Override
    public void evaluate(CheckBatch batch, Violations violations) {
        check.evaluate(batch, violations);
    }

    @Override
    public Optional<String> conclude() {
        states.accept(check.state());
        return Optional.empty();
    }

    @Override
    public void close() {
        check.close();
    }
}
