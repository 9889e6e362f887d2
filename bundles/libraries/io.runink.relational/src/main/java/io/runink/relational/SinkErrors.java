package io.runink.relational;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.util.List;
import java.util.stream.Collectors;

/** The errors that all relational sinks report about their table. */
public record SinkErrors(TableUri table) {

    private static final String RUN_AGAIN = "discard this run, and run the scenario again";

    /** Joins names in single quotes. */
    public static String quoted(List<String> names) {
        return names.stream().map(it -> "'" + it + "'").collect(Collectors.joining(", "));
    }

    /** Reports that another table has a foreign key to rows that would be replaced. */
    public RuninkException referenced(String other) {
        return SqlError.OPTION.at(
                table,
                "%s has mode=\"replace\", but '" + other + "' refers to its rows",
                "use mode=\"upsert\"");
    }

    public RuninkException columnsMissing(List<String> columns, String statement) {
        return SqlError.COLUMN_MISSING.at(
                table, "%s lacks " + quoted(columns) + ", which the contract declares", statement);
    }

    /** Fails if there are columns of the upsert key that the contract lacks. */
    public void rejectUnwrittenKey(List<String> key, List<String> written) {
        List<String> absent = key.stream().filter(it -> !written.contains(it)).toList();
        if (!absent.isEmpty()) {
            throw SqlError.KEY_UNFIT.at(
                    table,
                    "the upsert key of %s includes " + absent + ", which the contract lacks",
                    "add the columns to the contract, specify another unique key with"
                            + " key=[\"COLUMN\"], or use mode=\"append\"");
        }
    }

    public RuninkException typeUnfit(String column, String found, String expected) {
        return table.code(SqlError.TYPE_UNFIT)
                .exception(
                        "column '%s' of %s has type '%s', which cannot store every '%s' exactly"
                                .formatted(column, table.place(), found, expected),
                        "change the type in the table or in the contract");
    }

    public RuninkException noPrimaryKey() {
        return table.code(SqlError.KEY_UNFIT)
                .exception(
                        table.place() + " has no primary key, which upsert requires",
                        "specify the columns that identify a row with key=[\"COLUMN\"]");
    }

    public RuninkException stagingMissing(String other) {
        return SqlError.STAGING_MISSING.at(
                table, "the staged rows for %s no longer exist in " + other, RUN_AGAIN);
    }

    RuninkException outdated(String lastRun) {
        return SqlError.COMMIT_OUTDATED.at(
                table, "%s has already been written by the later run '" + lastRun + "'", RUN_AGAIN);
    }

    /** Reports rows of one run that have the same value in a unique key. */
    public RuninkException duplicate(List<String> key, String detail) {
        return table.code(SqlError.VALUE_REFUSED)
                .exception(
                        "several rows of this run have the same value in the key %s of %s%s"
                                .formatted(quoted(key), table.place(), detail),
                        "keep one row for each key with the step 'deduplicate', or reject"
                                + " duplicates with @Unique in the contract");
    }

    /** Reports duplicates in a unique key, of whose columns the table fills some itself. */
    public RuninkException duplicateOfUnwritten(List<String> key, List<String> absent) {
        return table.code(SqlError.VALUE_REFUSED)
                .exception(
                        ("several rows of this run get the same value in the key %s of %s, because"
                                        + " the table fills in %s, which the contract lacks")
                                .formatted(quoted(key), table.place(), quoted(absent)),
                        "write the values that make the key unique, or drop its index");
    }

    /** Reports an error that a trigger has raised. Its message may contain row values. */
    public RuninkException raised(String code) {
        return SqlError.VALUE_REFUSED.at(
                table,
                "a trigger or function of %s refused a row " + code,
                "reject or filter such rows in the scenario, or change the trigger or function");
    }

    /** Reports a generated column whose remaining numbers do not suffice for the new rows. */
    public RuninkException exhausted(String column, String remedy) {
        return table.code(SqlError.VALUE_REFUSED)
                .exception(
                        "column '%s' of %s has too few numbers left for the new rows"
                                .formatted(column, table.place()),
                        remedy);
    }

    /** Warns that a generated column seems to have too few numbers for the new rows. */
    public Problem fewNumbers(String column, String remedy) {
        String problem =
                "column '%s' of %s may soon run out of numbers".formatted(column, table.place());
        return table.code(SqlError.UNVERIFIED).problem(problem, remedy);
    }

    public RuninkException skipped(long skipped) {
        return SqlError.ROWS_SKIPPED.at(
                table,
                "a row-level security policy, trigger or rule of %s skipped "
                        + (skipped == 1 ? "1 row" : skipped + " rows")
                        + ", and the sink does not have skipped-rows=\"allow\","
                        + " so the transaction was rolled back",
                "let the user change all rows; if rows are skipped on purpose, discard the"
                        + " run and add skipped-rows=\"allow\" to the sink");
    }
}
