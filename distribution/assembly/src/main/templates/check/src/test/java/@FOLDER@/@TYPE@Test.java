package @PACKAGE@;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.runink.api.contract.DataType;
import io.runink.api.contract.RuleClass;
import io.runink.tck.CheckSuite;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class @TYPE@Test {

    @Test
    void textsOfTooManyWordsBreakTheRule() {
        var suite = new CheckSuite(new @TYPE@.Factory(), RuleClass.RECORD);
        var rule = suite.rule("@NAME@", Map.of("value", List.of("2")));

        assertEquals(
                List.of(1),
                suite.broken(
                        rule,
                        DataType.of(DataType.Kind.STRING),
                        Arrays.asList("two words", "more than two", null, "", " ähm  ja ")));
    }

    @Test
    void theSettingAllowsMoreWords() {
        var suite =
                new CheckSuite(new @TYPE@.Factory(), RuleClass.RECORD)
                        .withSettings(Map.of("extra-words", "1"));
        var rule = suite.rule("@NAME@", Map.of("value", List.of("1")));

        assertEquals(
                List.of(1),
                suite.broken(rule, DataType.of(DataType.Kind.STRING), List.of("a b", "a b c")));
    }
}
