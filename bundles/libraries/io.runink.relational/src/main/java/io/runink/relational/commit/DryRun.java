package io.runink.relational.commit;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SqlError;
import io.runink.relational.TableUri;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A table's need for a dry run. If the target may refuse rows that the staging table has accepted,
 * the commit's statements are run and rolled back, so that the run fails before it is committed.
 * {@link #run} either completes a needed dry run or warns, unless the sink has declined it.
 *
 * @param required whether it takes the place of a check of keys, which no sink can decline
 * @param obstacles the reasons why the table should not take part in any dry run
 * @param elsewhere the tables of its database that other transactions of the run write
 */
public record DryRun(
        TableUri table,
        Scope scope,
        DryRunChoice choice,
        boolean required,
        List<Obstacle> obstacles,
        List<TableUri> elsewhere) {

    /** The tables on which a dry run depends. */
    public enum Scope {
        /** The checks of the staged rows are complete. */
        NONE,
        /** The target has a constraint or trigger that only its own statements evaluate. */
        TABLE,
        /** Its code also inserts into tables, so all tables of the transaction take part. */
        WRITES,
        /** Its code may also read tables, and so fail for lack of the run's other rows. */
        READS
    }

    /**
     * A reason why a dry run is omitted or ends early.
     *
     * @param fatal whether the commit could not succeed after a dry run
     */
    public record Obstacle(String reason, String remedy, boolean fatal) {
        /** A row may have been refused only because the run's other rows are not in their table. */
        public static final Obstacle OTHER_ROWS =
                of(
                        "it failed, and may need rows of this run that it cannot see",
                        "write the related tables with one login, in one slice, and with dry runs");

        /** Returns an obstacle whose warning also ends if the sink declines dry runs. */
        public static Obstacle of(String reason, String remedy) {
            return new Obstacle(reason, remedy + ", or add dry-run=\"never\" to the sink", false);
        }

        private Problem warning(TableUri table) {
            String problem =
                    "the commit to %s may fail, and has no complete dry run, because %s"
                            .formatted(table.place(), reason);
            return table.code(SqlError.UNVERIFIED).problem(problem, remedy);
        }

        private RuninkException failure(TableUri table) {
            String problem =
                    "the keys of %s need a dry run, but %s".formatted(table.place(), reason);
            return table.code(SqlError.VALUE_REFUSED).exception(problem, remedy);
        }
    }

    /** Runs the statements of a commit for some tables, and rolls them back. */
    public interface Move<T> {
        /**
         * Throws a {@link RuninkException} if a row is refused, unless an obstacle explains that.
         *
         * @param absent the tables of the run whose new rows are missing from the dry run
         */
        Optional<Obstacle> run(List<T> tables, List<TableUri> absent) throws SQLException;
    }

    /** Returns the need of a table that has no obstacle. */
    public static DryRun of(
            TableUri table, Scope scope, DryRunChoice choice, List<TableUri> elsewhere) {
        Scope chosen = choice == DryRunChoice.ALWAYS ? atLeastTable(scope) : scope;
        return new DryRun(table, chosen, choice, false, List.of(), elsewhere);
    }

    /** Returns the need of a table that the run creates. */
    public static DryRun none(TableUri table) {
        return of(table, Scope.NONE, DryRunChoice.AUTO, List.of());
    }

    private static Scope atLeastTable(Scope scope) {
        return scope == Scope.NONE ? Scope.TABLE : scope;
    }

    public boolean needed() {
        return scope != Scope.NONE;
    }

    public DryRun requiredIf(boolean condition) {
        return condition
                ? new DryRun(table, atLeastTable(scope), choice, true, obstacles, elsewhere)
                : this;
    }

    public DryRun with(Obstacle obstacle) {
        List<Obstacle> all = Stream.concat(obstacles.stream(), Stream.of(obstacle)).toList();
        return new DryRun(table, scope, choice, required, all, elsewhere);
    }

    /**
     * Returns the need of a table whose code may have effects that a rollback does not undo.
     *
     * @param remedy how to remove such effects
     */
    public DryRun irreversible(String remedy) {
        String reason = "a trigger or function may have effects that a rollback does not undo";
        String either = remedy + ", or add dry-run=\"always\" to the sink if it may run twice";
        return choice == DryRunChoice.ALWAYS ? this : with(Obstacle.of(reason, either));
    }

    /** Returns the need of a table whose dry run could take the numbers that the commit needs. */
    public DryRun scarce(String column, String remedy, boolean certain) {
        String reason = "column '" + column + "' may have too few numbers left for both";
        return with(new Obstacle(reason, remedy, certain));
    }

    private boolean possible() {
        return required || (obstacles.isEmpty() && choice != DryRunChoice.NEVER);
    }

    /**
     * Makes a dry run with the tables of a transaction that need it, and those that they depend on.
     *
     * @param linked tests whether a foreign key connects a table with another of them
     * @return a warning for each table whose needed dry run was omitted or ended early
     */
    public static <T> List<Problem> run(
            List<T> tables, Function<T, DryRun> needs, Predicate<T> linked, Move<T> move)
            throws SQLException {
        List<T> required = tables.stream().filter(it -> needs.apply(it).required).toList();
        required.stream().map(needs).forEach(DryRun::rejectFatalObstacle);
        List<T> chosen = choose(tables, needs, linked);
        List<T> independent =
                chosen.stream()
                        .filter(it -> required.contains(it) || needs.apply(it).scope != Scope.READS)
                        .toList();
        // An early end must not remove the checks of the tables that did not cause it.
        Map<T, List<Obstacle>> unchecked = new HashMap<>();
        for (List<T> some : new LinkedHashSet<>(List.of(chosen, independent, required))) {
            if (some.stream().map(needs).anyMatch(DryRun::needed)) {
                Optional<Obstacle> end = attempt(some, absent(tables, some, needs), needs, move);
                some.forEach(it -> unchecked.put(it, end.stream().toList()));
                if (end.isEmpty()) {
                    break;
                }
            }
        }
        List<Problem> warnings = new ArrayList<>();
        for (T table : tables) {
            DryRun need = needs.apply(table);
            if (need.needed() && need.choice != DryRunChoice.NEVER) {
                unchecked
                        .getOrDefault(table, need.obstacles)
                        .forEach(it -> warnings.add(it.warning(need.table)));
            }
        }
        return warnings;
    }

    /** A failure proves nothing if code may have missed rows, unless all tables must take part. */
    private static <T> Optional<Obstacle> attempt(
            List<T> tables, List<TableUri> absent, Function<T, DryRun> needs, Move<T> move)
            throws SQLException {
        try {
            return move.run(tables, absent);
        } catch (RuninkException e) {
            if (absent.isEmpty()
                    || tables.stream().map(needs).allMatch(DryRun::required)
                    || tables.stream().map(needs).noneMatch(it -> it.scope == Scope.READS)) {
                throw e;
            }
            return Optional.of(Obstacle.OTHER_ROWS);
        }
    }

    private void rejectFatalObstacle() {
        for (Obstacle it : obstacles) {
            if (it.fatal()) {
                throw it.failure(table);
            }
        }
    }

    private static <T> List<T> choose(
            List<T> tables, Function<T, DryRun> needs, Predicate<T> linked) {
        List<T> able = tables.stream().filter(it -> needs.apply(it).possible()).toList();
        // A sink that has declined dry runs does not involve further tables in one.
        List<T> willing =
                able.stream().filter(it -> needs.apply(it).choice != DryRunChoice.NEVER).toList();
        boolean all =
                willing.stream().anyMatch(it -> needs.apply(it).scope.compareTo(Scope.TABLE) > 0);
        Predicate<T> needed = it -> all || needs.apply(it).needed();
        boolean related = willing.stream().anyMatch(needed.and(linked));
        return able.stream().filter(related ? needed.or(linked) : needed).toList();
    }

    private static <T> List<TableUri> absent(
            List<T> tables, List<T> chosen, Function<T, DryRun> needs) {
        return Stream.concat(
                        tables.stream()
                                .filter(it -> !chosen.contains(it))
                                .map(it -> needs.apply(it).table),
                        chosen.stream().flatMap(it -> needs.apply(it).elsewhere.stream()))
                .distinct()
                .toList();
    }
}
