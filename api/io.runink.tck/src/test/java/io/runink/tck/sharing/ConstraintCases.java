package io.runink.tck.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import io.runink.tck.fixture.TableRun;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;

/**
 * Loads tables with constraints in every mode. A row that violates one must be rejected, or fail
 * its run before the commit, and the next run must succeed.
 *
 * <p>Each table has the columns {@code id} and {@code v}, and stores the row {@code 1|a}.
 */
public final class ConstraintCases {
    /** A way to write a table. */
    public enum Write {
        APPEND("mode=append"),
        REPLACE("mode=replace"),
        UPSERT("mode=upsert"),
        MERGE("mode=merge"),
        FLAG("mode=merge", "deleted=gone"),
        HISTORY("mode=history"),
        /** Applies the changes of a log. */
        CHANGES("mode=merge"),
        /** Adds a column in the same run. */
        EVOLVE("mode=merge", "schema=evolve"),
        /** Commits together with the table {@code @_plain}, which receives the IDs 1 to 3. */
        GROUP("mode=merge");

        public static final Set<Write> ALL = Set.of(values());

        /** The modes that keep one row for each key, and so allow other unique keys. */
        public static final Set<Write> UNVERSIONED =
                Set.copyOf(EnumSet.complementOf(EnumSet.of(HISTORY)));

        /** The modes that change a stored row, whose other columns keep their values. */
        public static final Set<Write> UPDATING =
                Set.of(UPSERT, MERGE, FLAG, CHANGES, EVOLVE, GROUP);

        private final String options;

        Write(String... options) {
            this.options = String.join(" ", options);
        }
    }

    /** The server under test. */
    public interface Database {
        GroupConnector connector();

        SinkContext sink(String table, String run, String... options);

        /** Returns the administrator's connection, which all tests share to save logins. */
        Connection administrator() throws SQLException;

        default void execute(String... statements) throws SQLException {
            try (Statement statement = administrator().createStatement()) {
                for (String sql : statements) {
                    statement.execute(sql);
                }
            }
        }

        /** Returns rows of values that bars separate. */
        default List<String> query(String select) throws SQLException {
            List<String> rows = new ArrayList<>();
            try (Statement statement = administrator().createStatement();
                    ResultSet found = statement.executeQuery(select)) {
                while (found.next()) {
                    StringJoiner row = new StringJoiner("|");
                    for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                        row.add(found.getString(i));
                    }
                    rows.add(row.toString());
                }
            }
            return rows;
        }

        /** Returns the SQL type of the columns that delimit a version. */
        String time();
    }

    /**
     * A constraint.
     *
     * @param script the statements that create it, on lines that end with a semicolon. {@code @} is
     *     the table, and {@code $COLUMNS} its usual columns. Without a CREATE TABLE that has these,
     *     the script is a further part of that statement
     * @param bad the row that violates it, or several with semicolons between them; {@code 3|c}
     *     does not
     * @param problem a part of the error, if the run fails instead of rejecting the row
     */
    public record Case(String name, Set<Write> modes, String script, String bad, String problem) {}

    private record Prepared(String uri, Optional<String> prepared) implements OtherSink {}

    private static final String GOOD = "3|c";

    private final Database database;
    private final List<String> rejected = new ArrayList<>();
    private final String table = "c" + UUID.randomUUID().toString().replace("-", "");
    private final List<Problem> warnings = new ArrayList<>();
    private final Write mode;
    private Database plainLogin;
    private String valueType = "string";
    private String dryRun = "auto";
    private boolean renames;
    private long token;

    public ConstraintCases(Database database, Write mode) {
        this.database = database;
        this.plainLogin = database;
        this.mode = mode;
    }

    /** Returns each case in a quarter of its modes, or with {@code runink.long} in all. */
    public static Stream<DynamicTest> tests(Database database, List<Case> cases) {
        List<DynamicTest> tests = new ArrayList<>();
        int step = Boolean.getBoolean("runink.long") ? 1 : 4;
        for (int i = 0; i < cases.size(); i++) {
            Case sample = cases.get(i);
            List<Write> modes = sample.modes().stream().sorted().toList();
            for (int m = i % Math.min(step, modes.size()); m < modes.size(); m += step) {
                ConstraintCases test = new ConstraintCases(database, modes.get(m));
                String name = sample.name() + ", " + test.mode;
                tests.add(DynamicTest.dynamicTest(name, () -> test.verify(sample, name)));
            }
        }
        return tests.stream();
    }

    private void verify(Case sample, String name) throws Exception {
        create(sample.script());
        List<SinkGroup.Member> prepared;
        try {
            prepared = prepare(sample.bad().split(";", -1));
        } catch (RuninkException e) {
            assertThat(e).as(name).hasMessageContaining(sample.problem());
            prepared = List.of();
        }
        if (!prepared.isEmpty()) {
            assertThat(rejected).as(name).containsExactly(sample.bad());
            commit(prepared);
        }
        assertThat(rows("id, v")).as(name).containsExactly("1|a");
        load(GOOD);
        assertThat(rows("id, v")).as(name).containsExactly("1|a", GOOD);
    }

    /** Creates the table as {@link Case#script} describes, and stores the first row. */
    public void create(String script) throws SQLException {
        String time = database.time();
        String columns =
                "id int NOT NULL, v varchar(4000), "
                        + switch (mode) {
                            case HISTORY ->
                                    "valid_from %s NOT NULL, valid_to %s,".formatted(time, time)
                                            + " PRIMARY KEY (id, valid_from)";
                            case FLAG -> "gone boolean, PRIMARY KEY (id)";
                            default -> "PRIMARY KEY (id)";
                        };
        String whole =
                script.contains("$COLUMNS") ? script : "CREATE TABLE @ ($COLUMNS, " + script + ")";
        if (!whole.contains("INSERT INTO @ ")) {
            whole +=
                    mode == Write.HISTORY
                            ? ";\nINSERT INTO @ (id, v, valid_from) VALUES (1, 'a', '2020-01-01')"
                            : ";\nINSERT INTO @ (id, v) VALUES (1, 'a')";
        }
        if (mode == Write.GROUP) {
            whole += ";\nCREATE TABLE @_plain ($COLUMNS)";
        }
        execute(whole.replace("$COLUMNS", columns));
    }

    /** Runs a script in which {@code @} is the table. */
    public void execute(String script) throws SQLException {
        database.execute(script.replace("@", table).split(";\n", -1));
    }

    /** Makes later runs call the columns {@code k} and {@code w}, which {@code EVOLVE} applies. */
    public void rename() {
        renames = true;
    }

    /** Gives {@code v} another type in the contract of later runs. */
    public void retype(String type) {
        valueType = type;
    }

    /** Sets the option {@code dry-run} of the table's sink in later runs. */
    public void dryRun(String choice) {
        dryRun = choice;
    }

    /** Makes {@code GROUP} write {@code @_plain} with another login, and so in its own commit. */
    public void writePlainAs(Database login) {
        plainLogin = login;
    }

    /** Returns the warnings of all runs so far. */
    public List<Problem> warnings() {
        return warnings;
    }

    public List<String> rows(String columns) throws SQLException {
        return database.query("SELECT " + columns + " FROM " + table + " ORDER BY 1");
    }

    /** Prepares and commits rows, which are added to the stored one. */
    public void load(String... rows) throws IOException {
        commit(prepare(rows));
    }

    /** Does all that precedes the commit of a run, and aborts it after a failure. */
    public List<SinkGroup.Member> prepare(String... added) throws IOException {
        List<String> rows = new ArrayList<>(List.of(added));
        boolean complete = mode != Write.APPEND && mode != Write.CHANGES;
        if (complete && rows.stream().noneMatch(it -> it.startsWith("1|"))) {
            rows.addFirst("1|a");
        }
        SinkContext context = sink(database, table);
        try (SinkGroup group = database.connector().sinks().orElseThrow()) {
            if (mode != Write.GROUP) {
                return List.of(
                        stage(database.connector().writer(context), context, rows, List.of()));
            }
            SinkContext plain = sink(plainLogin, table + "_plain");
            TwoPhaseWriter own = group.writer(context);
            SinkGroup.Member parent =
                    stage(group.writer(plain), plain, List.of("1|a", "2|b", GOOD), List.of());
            OtherSink other = new Prepared(plain.uri(), Optional.of(parent.prepared()));
            List<SinkGroup.Member> members =
                    List.of(stage(own, context, rows, List.of(other)), parent);
            group.check(members);
            warnings.addAll(group.checkWarnings());
            return plainLogin.equals(database) ? members : members.reversed();
        } catch (RuninkException e) {
            try (SinkCommitter committer = database.connector().committer(context)) {
                committer.abort();
            }
            throw e;
        }
    }

    private SinkContext sink(Database login, String name) {
        String options = mode.options + (name.equals(table) ? " dry-run=" + dryRun : "");
        return login.sink(name, UUID.randomUUID().toString(), options.split(" ", -1));
    }

    private SinkGroup.Member stage(
            TwoPhaseWriter writer, SinkContext context, List<String> rows, List<OtherSink> others)
            throws IOException {
        Field id = renames ? field("k", "int64", "id") : field("id", "int32", null);
        Field value = renames ? field("w", valueType, "v") : field("v", valueType, null);
        List<Field> fields = new ArrayList<>(List.of(id, value));
        if (mode == Write.EVOLVE) {
            fields.add(field("added", "string", null));
        }
        Contract contract = TableRun.contract(1, fields);
        try (writer) {
            writer.describe(contract, others);
            List<String> refused = new ArrayList<>();
            TypedRows.write(
                    values(rows),
                    contract,
                    it -> writer.writeFitting(it, (row, _, _) -> refused.add(rows.get(row))));
            String state = writer.prepare();
            // For a log, the kept keys would instead be deletions.
            if (!refused.isEmpty()
                    && mode != Write.CHANGES
                    && mode.options.matches("mode=(merge|history).*")) {
                TypedRows.write(values(refused), TableRun.contract(1, List.of(id)), writer::keep);
            }
            rejected.addAll(refused);
            Coverage coverage = mode == Write.CHANGES ? Coverage.CHANGES : Coverage.COMPLETE;
            String reviewed = writer.review(state, coverage).prepared();
            warnings.addAll(writer.warnings());
            return new SinkGroup.Member(context, reviewed);
        }
    }

    public void commit(List<SinkGroup.Member> members) throws IOException {
        try (SinkGroup group = database.connector().sinks().orElseThrow()) {
            var _ = group.commitAll(members, ++token);
        }
    }

    private static Field field(String name, String type, @Nullable String was) {
        return new Field(
                name,
                name,
                DataType.parse(type),
                false,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                was);
    }

    private static List<List<@Nullable String>> values(List<String> rows) {
        List<List<@Nullable String>> all = new ArrayList<>();
        for (String row : rows) {
            all.add(new ArrayList<@Nullable String>(List.of((row + "|x").split("\\|", -1))));
        }
        return all;
    }
}
