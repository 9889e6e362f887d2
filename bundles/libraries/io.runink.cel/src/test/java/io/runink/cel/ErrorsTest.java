package io.runink.cel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.contract.DataType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the message and position reported for invalid expressions. */
final class ErrorsTest {

    /** {@code ^} marks the expected position in the text. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '\u0001',
            textBlock =
                    """
                    price +^                   ~ unexpected end of expression
                    price > 1 &&^              ~ unexpected end of expression
                    1 + ^"abc                  ~ unterminated string; close it with "
                    ^naem == 'x'               ~ column 'naem' is unknown; did you mean 'name'?
                    price > 1 && ^pirce > 2    ~ column 'pirce' is unknown; did you mean 'price'?
                    address.^zp == ''          ~ member 'zp' is unknown; did you mean 'zip'?
                    price ^> rate              ~ decimal(18,4) > float64 is not defined; convert the float64 with decimal(...)
                    count ^* 1.5               ~ int64 * float64 is not defined; convert the int64 with double(...)
                    name ^+ 1                  ~ string + int64 is not defined; convert the string with int(...)
                    day ^> '2024-01-01'        ~ date > string is not defined; convert the string with date(...)
                    at ^>= day                 ~ timestamp >= date is not defined; convert the timestamp with date(...)
                    flag ^== 'x'               ~ boolean == string compares incompatible types
                    lines ^< lines             ~ list<struct<price:decimal(18,4),items:int64,code:string>> < list<struct<price:decimal(18,4),items:int64,code:string>> is not defined
                    ^-name                     ~ -string is not defined, expected a number
                    ^size(count)               ~ size(int64) is not defined, expected size(string), size(bytes), size(list), size(map), string.size(), bytes.size(), list.size(), map.size()
                    name.^siz()                ~ function 'siz' is unknown; did you mean 'size'?
                    ^now()                     ~ function 'now' is unknown
                    .^now()                    ~ function 'now' is unknown
                    .^matches()                ~ matches() is not defined
                    ^_()                       ~ function '_' is unknown
                    .^_()                      ~ function '_' is unknown
                    ^_size(name)               ~ function '_size' is unknown; did you mean 'size'?
                    name.matches(^'[')         ~ invalid pattern: missing closing ], expected RE2 syntax
                    name.matches(^name)        ~ a pattern must be a string literal
                    ^date('2024-13-01') < day  ~ the string is not a date such as 2024-01-31
                    1 ^/ 0                     ~ division by zero
                    [1, ^'a']                  ~ this element has type string, but the preceding ones have type int64
                    flag ^? 1 : 'a'            ~ the branches after '?' have types int64 and string, expected the same type; convert the string with int(...)
                    ^count && flag             ~ this value has type int64, expected boolean; use a comparison
                    !^count                    ~ this value has type int64, expected boolean; use a comparison
                    ^null                      ~ the expression has type null, which is not a supported column type
                    ^duration('1h')            ~ the expression has type duration, which is not a supported column type
                    lines.^all(l)              ~ all(...) takes a name and a condition, such as lines.all(line, ...)
                    count.^map(x, x)           ~ map(...) is not defined for int64, expected a list
                    ^has(1)                    ~ has(...) takes a column or a field of a column
                    name ^= 'a'                ~ '=' is not valid here; use ==
                    flag ^and flag             ~ 'and' is not valid here; use &&
                    flag ^| flag               ~ '|' is not valid here; use ||
                    if ^flag                   ~ 'flag' is not expected here
                    ^#                         ~ character '#' is not valid here
                    ^99999999999999999999      ~ the number is out of range for int64
                    price > ^1e999             ~ the number is out of range for float64
                    ^1u                        ~ unsigned numbers are not supported; remove the 'u'
                    Foo^{a: 1}                 ~ an expression cannot create records
                    {1: 'a', 2: 'b', ^1: 'c'}  ~ duplicate key in this map
                    {^name: 1}                 ~ a key must be a string, int64 or boolean literal
                    ^round(price, count)       ~ round(decimal(18,4), int64) is not defined, expected a decimal and a literal number of digits from 0 to 38
                    ^decimal(flag)             ~ decimal(boolean) is not defined, expected decimal(string), decimal(int64) or decimal(float64)
                    '\u00e9𝄞' == name && ^nam == '' ~ column 'nam' is unknown; did you mean 'name'?
                    """)
    void saysWhatIsWrongAndWhere(String marked, String message) {
        String text = marked.replace("^", "");
        CelException error = error(text);
        assertThat(error.getMessage()).isEqualTo(message);
        assertThat(error.offset()).as(message).isEqualTo(marked.indexOf('^'));
    }

    @Test
    void countsLinesAndSurrogates() {
        String text = "name == '𝄞' &&\n  flag &&\r\n  nix";
        assertThat(error(text).offset()).isEqualTo(text.indexOf("nix"));
        String stray = "'𝄞' == name &&\n '𝄞' # name";
        assertThat(error(stray).offset()).isEqualTo(stray.indexOf('#'));
    }

    @Test
    void saysWhatThereIsWhereNothingIsNear() {
        CelException error =
                catchThrowableOfType(
                        CelException.class,
                        () -> CelExpression.compile("zzz", Map.of("a_b", DataType.decimal(3, 1))));
        assertThat(error).hasMessage("column 'zzz' is unknown, expected one of: a_b");
        assertThat(error("zzzzzzzz").getMessage()).endsWith("and 28 more");
    }

    @Test
    void refusesWhatIsEmptyOrTooLong() {
        assertThat(error(" \n").getMessage()).startsWith("the expression is empty");
        assertThat(error("a".repeat(8193)).getMessage()).contains("8193 characters");
        assertThat(error("(".repeat(60) + "1").getMessage()).contains("more than 50 levels deep");
        assertThat(error("1" + " + 1".repeat(60)).getMessage())
                .contains("more than 50 levels deep");
        assertThat(error("!".repeat(60) + "flag").getMessage())
                .contains("more than 50 levels deep");
        assertThat(error("[1].map(a, [1].map(b, [1].map(c, [1].map(d, 1))))").getMessage())
                .isEqualTo("loops are nested more than 3 levels deep");
        assertThat(error("name.matches('" + "a".repeat(1001) + "')").getMessage())
                .isEqualTo("the pattern has more than 1000 characters; make it smaller");
        for (String greedy : List.of("a{1000}".repeat(20), "((a{1000}){1000}){1000}")) {
            assertThat(error("name.matches('" + greedy + "')").getMessage())
                    .isEqualTo(
                            "the pattern compiles to more than 10000 instructions; make it smaller");
        }
    }

    private static CelException error(String text) {
        return catchThrowableOfType(CelException.class, () -> SampleRow.compiled(text));
    }
}
