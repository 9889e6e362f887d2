package io.runink.contract.format;

import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.Violations;

/** Validates the strings of a column against a format. */
final class FormatCheck implements Check {

    private final String column;
    private final TextFormat format;
    private final TextColumn text = new TextColumn();

    FormatCheck(String column, TextFormat format) {
        this.column = column;
        this.format = format;
    }

    @Override
    public String expected() {
        return format.words();
    }

    @Override
    public void evaluate(CheckBatch batch, Violations violations) {
        text.load(batch.text(column), batch.rows());
        text.check(
                row -> format.test().holds(text.bytes(), text.start(row), text.start(row + 1)),
                violations);
        text.release();
    }
}
