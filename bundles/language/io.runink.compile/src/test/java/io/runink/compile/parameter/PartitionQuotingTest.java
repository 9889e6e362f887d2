package io.runink.compile.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Location;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.compile.diagnostic.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class PartitionQuotingTest {
    private static boolean rejected(boolean mysql, String sql) {
        List<Integer> offsets = new ArrayList<>();
        IntFunction<Location> place =
                offset -> {
                    offsets.add(offset);
                    return Location.of("q.sql");
                };
        PartitionQuoting.check(ParameterSyntax.SQL, mysql, sql, place, new Problems());
        return !offsets.isEmpty();
    }

    @Test
    void aHashStartsACommentOnlyInMysqlAndOutsideStrings() {
        assertThat(rejected(true, "SELECT 1 # for {day}")).isFalse();
        assertThat(rejected(true, "SELECT 'load #1', {day}")).isTrue();
        assertThat(rejected(true, "# note\nSELECT {day}")).isTrue();
        assertThat(rejected(true, "# it's a note\nSELECT {day}, 'a'")).isTrue();
        assertThat(rejected(false, "INSERT INTO #t VALUES ({day})")).isTrue();
    }

    @Test
    void aBackslashEscapesAQuoteOnlyInMysql() {
        assertThat(rejected(true, "SELECT 'it\\'s {day} now'")).isFalse();
        assertThat(rejected(true, "SELECT 'it\\'s', {day}, 'a'")).isTrue();
        assertThat(rejected(false, "SELECT 'C:\\', {day}, 'a'")).isTrue();
        assertThat(rejected(false, "SELECT E'it\\'s {day} now'")).isFalse();
    }
}
