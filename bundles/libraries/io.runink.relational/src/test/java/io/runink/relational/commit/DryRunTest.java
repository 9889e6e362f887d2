package io.runink.relational.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.RemoteUri;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.RuninkException;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SqlError;
import io.runink.relational.TableUri;
import io.runink.relational.commit.DryRun.Obstacle;
import io.runink.relational.commit.DryRun.Scope;
import io.runink.relational.task.ScriptError;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DryRunTest {

    private record Table(String table, String database, String schema) implements TableUri {
        Table(String table) {
            this(table, "db", "");
        }

        @Override
        public RemoteUri server() {
            return RemoteUri.parse("db://h:1/db/" + table).orElseThrow();
        }

        @Override
        public TableUri beside(String other) {
            return new Table(other);
        }

        @Override
        public String name(String column) {
            return column;
        }

        @Override
        public ErrorCode code(SqlError error) {
            return ScriptError.UNCERTAIN;
        }

        @Override
        public RuninkException failure(SQLException e, Collection<String> columns) {
            return code(SqlError.VALUE_REFUSED).exception("a row was refused", "correct it");
        }
    }

    private static <T> T any(Random random, T[] values) {
        return values[random.nextInt(values.length)];
    }

    private static DryRun need(Random random, int number) {
        DryRun need =
                DryRun.of(
                                new Table("t" + number),
                                any(random, Scope.values()),
                                any(random, DryRunChoice.values()),
                                random.nextInt(4) == 0 ? List.of(new Table("other")) : List.of())
                        .requiredIf(random.nextInt(4) == 0);
        need = random.nextInt(4) == 0 ? need.irreversible("remove it") : need;
        return random.nextInt(8) == 0 ? need.scarce("n", "widen it", false) : need;
    }

    @Test
    void keysAreAlwaysCheckedAndAnyOtherNeedIsMetOrDeclinedOrReported() throws SQLException {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            verify(
                    random,
                    IntStream.rangeClosed(0, random.nextInt(4))
                            .mapToObj(it -> need(random, it))
                            .toList());
        }
    }

    private static void verify(Random random, List<DryRun> tables) throws SQLException {
        Set<DryRun> linked =
                tables.stream().filter(_ -> random.nextBoolean()).collect(Collectors.toSet());
        List<DryRun> moved = new ArrayList<>();
        List<DryRun> completed = new ArrayList<>();
        DryRun.Move<DryRun> move =
                (some, absent) -> {
                    moved.addAll(some);
                    // Only a table that need not take part lacks rows.
                    if (absent.isEmpty()
                            || some.stream().allMatch(DryRun::required)
                            || random.nextBoolean()) {
                        completed.addAll(some);
                    } else if (some.stream().anyMatch(it -> it.scope() == Scope.READS)) {
                        throw some.getFirst().table().failure(new SQLException());
                    }
                    return completed.isEmpty()
                            ? Optional.of(Obstacle.OTHER_ROWS)
                            : Optional.empty();
                };

        String warnings = DryRun.run(tables, it -> it, linked::contains, move).toString();

        for (DryRun it : tables) {
            boolean declined = it.choice() == DryRunChoice.NEVER;
            assertThat(warnings.contains(it.table().place()))
                    .as("the warning about %s among %s", it.table(), tables)
                    .isEqualTo(it.needed() && !declined && !completed.contains(it));
            if (it.required()) {
                assertThat(completed).contains(it);
            } else if (declined || !it.obstacles().isEmpty()) {
                assertThat(moved).doesNotContain(it);
            }
        }
    }
}
