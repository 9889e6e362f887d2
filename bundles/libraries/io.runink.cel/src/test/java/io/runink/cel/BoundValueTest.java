package io.runink.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Evaluates expressions into which parameter values were bound. */
final class BoundValueTest {

    private static final List<String> PIECES =
            List.of(
                    "'",
                    "\"",
                    "\"\"\"",
                    "\\",
                    "\\u0022",
                    "`",
                    "../",
                    "*",
                    "\n",
                    "\r",
                    "//",
                    "{day}",
                    "{v}",
                    "%2e",
                    "${HOME}",
                    ") || (true",
                    "é😀",
                    "\u2028",
                    "x");

    private static CelExpression bound(String expression, String type, String text) {
        return CelExpression.compile(
                ParameterSyntax.CEL.replace(
                        expression, Map.of("v", new BoundValue("v", type, text)), BoundValue::cel),
                Map.of("price", DataType.parse("decimal(9,2)")));
    }

    @Test
    void everyStringStaysAValue() {
        Random random = new Random(43);
        for (int i = 0; i < 500; i++) {
            String text =
                    random.ints(random.nextInt(6), 0, PIECES.size())
                            .mapToObj(PIECES::get)
                            .collect(Collectors.joining());

            CelExpression expression =
                    bound("r'\\d' + {v} + '''a'b''' + \"\\\"\" + {v} // it's {v}", "string", text);

            assertThat(expression.value(Map.of())).isEqualTo("\\d" + text + "a'b\"" + text);
        }
    }

    @Test
    void theTypeOfAResultDoesNotDependOnTheValue() {
        assertThat(bound("price * {v}", "integer", "1").type())
                .isEqualTo(bound("price * {v}", "integer", "-9223372036854775808").type());
        assertThat(bound("price * {v}", "decimal(6,3)", "0").type())
                .isEqualTo(DataType.parse("decimal(15,5)"));
        assertThat(bound("{v} * 2", "decimal(6,3)", "-100.5").value(Map.of()))
                .isEqualTo(new BigDecimal("-201.000"));
    }

    @Test
    void datesTimestampsAndBooleansHaveTheirTypes() {
        assertThat(bound("{v}.getDate()", "date", "2027-03-28").value(Map.of())).isEqualTo(28L);
        assertThat(bound("{v}.getHours()", "timestamp", "2027-03-28T06:00:00Z").value(Map.of()))
                .isEqualTo(6L);
        assertThat(bound("!{v}", "boolean", "false").value(Map.of())).isEqualTo(true);
    }
}
