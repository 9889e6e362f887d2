package io.runink.contract.value;

import com.google.re2j.Pattern;
import io.runink.contract.value.regex.Dfa;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.Violations;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Matches with a DFA if one is available, and otherwise with RE2/J's NFA simulation. Both run in
 * linear time, so no row can stall a run.
 */
final class PatternCheck implements Check {

    private final String column;
    private final String source;
    private final Pattern pattern;
    private final @Nullable Dfa dfa;
    private final TextColumn text = new TextColumn();

    PatternCheck(String column, String source, Pattern pattern) {
        this.column = column;
        this.source = source;
        this.pattern = pattern;
        this.dfa = Dfa.compile(source).orElse(null);
    }

    @Override
    public String expected() {
        return "text that matches " + source;
    }

    @Override
    public void evaluate(CheckBatch batch, Violations violations) {
        text.load(batch.text(column), batch.rows());
        text.check(row -> matches(text.start(row), text.length(row)), violations);
        text.release();
    }

    private boolean matches(int from, int length) {
        if (dfa != null) {
            return dfa.matches(text.bytes(), from, length);
        }
        byte[] value = Arrays.copyOfRange(text.bytes(), from, from + length);
        return pattern.matcher(value).matches();
    }
}
