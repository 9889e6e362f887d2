package @PACKAGE@;

import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.spi.connector.Setting;
import io.runink.spi.connector.SettingsRecord;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.contract.CheckPlugin;
import io.runink.spi.contract.CheckResources;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.Violations;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;

/** Limits the number of words in a string. Contracts use this annotation; its check is nested. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.RECORD_COMPONENT)
public @interface @TYPE@ {

    /** The maximum number of words. */
    int value();

    /** Operators change these with {@code runi config set}. */
    record @TYPE@Settings(
            @Setting(value = "words allowed beyond a rule's limit", standard = 0, max = 100)
                    int extraWords) {}

    /** Creates the check for a rule. */
    @CheckPlugin(
            kind = "@NAME@",
            category = RuleClass.RECORD,
            annotations = "@PACKAGE@.@TYPE@",
            types = "string",
            settings = @TYPE@Settings.class,
            summary = "Limits the number of words in a string.")
    final class Factory implements CheckFactory {

        @Override
        public String kind() {
            return "@NAME@";
        }

        /** The annotation's elements are passed as string parameters of the rule. */
        @Override
        public Check create(Rule rule, List<Field> fields, CheckResources resources) {
            int most = Integer.parseInt(rule.parameters().get("value").getFirst());
            if (most < 1) {
                throw new IllegalArgumentException("'value' is '" + most + "', expected 1 or more");
            }
            var settings = SettingsRecord.of(@TYPE@Settings.class, resources.configuration());
            int extra = settings.extraWords();
            return new Words(rule.columns().getFirst(), most + extra, new TextColumn());
        }
    }

    /** Checks one batch at a time, without allocating an object per row. */
    record Words(String column, int most, TextColumn text) implements Check {

        @Override
        public String expected() {
            return "at most " + most + (most == 1 ? " word" : " words");
        }

        @Override
        public void evaluate(CheckBatch batch, Violations violations) {
            text.load(batch.text(column), batch.rows());
            for (int row = 0; row < batch.rows(); row++) {
                if (!text.absent(row) && words(row) > most) { // Null violates no rule.
                    violations.add(row);
                }
            }
            text.release();
        }

        private int words(int row) {
            int words = 0;
            boolean inside = false;
            int end = text.start(row) + text.length(row);
            for (int at = text.start(row); at < end; at++) {
                boolean blank = text.bytes()[at] == ' ';
                words += !blank && !inside ? 1 : 0;
                inside = !blank;
            }
            return words;
        }
    }
}
