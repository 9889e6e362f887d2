package io.runink.connector.jdbc.dialect;

import static java.util.Map.entry;

import io.runink.relational.FailureKind;
import io.runink.relational.ValueKind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The dialects of MySQL and MariaDB, which have different drivers but share their SQL. */
public final class MysqlDialects {

    /** The time in seconds that a connection may be idle while its rows wait to be processed. */
    private static final String DAY = "86400";

    /** Includes the first TLS handshake of a slice, which is slow on a busy machine. */
    private static final String MILLIS_TO_LOG_IN = "30000";

    private static final String TEXT = "CAST(%s AS CHAR)";

    private static final String OF_TABLE = " WHERE table_schema = DATABASE() AND table_name = ?";

    /**
     * Detects a read-only server. Only MariaDB executes the comment, which also detects a server
     * that is replicating or whose latest transaction was replicated.
     */
    private static final String REPLICA =
            "SELECT 1 FROM DUAL WHERE CONCAT(@@read_only) NOT IN ('0', 'OFF')"
                    + " /*M! OR (@@gtid_slave_pos <> '' AND @@gtid_slave_pos = @@gtid_current_pos)"
                    + " OR EXISTS (SELECT 1 FROM information_schema.global_status"
                    + " WHERE variable_name = 'SLAVES_RUNNING' AND variable_value <> '0') */";

    private static final Statements STATEMENTS =
            new Statements(
                    List.of(
                            "SET time_zone = '+00:00'",
                            // Otherwise MySQL truncates strings, clamps numbers and auto-increments
                            // a 0. Keep the quoting modes: the driver has read them.
                            "SET sql_mode = CONCAT(@@sql_mode,"
                                    + " ',STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')",
                            "SET wait_timeout = " + DAY,
                            "SET net_write_timeout = " + DAY,
                            "SET net_read_timeout = " + DAY,
                            "SET lock_wait_timeout = 60",
                            "SET innodb_lock_wait_timeout = 60"),
                    // A pending lock blocks writers, so wait only briefly.
                    List.of("SET lock_wait_timeout = 5", "LOCK TABLES {target} READ"),
                    Map.ofEntries(
                            entry(
                                    Sql.SNAPSHOT,
                                    "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY"),
                            // At any other level, WITH CONSISTENT SNAPSHOT is ignored.
                            entry(
                                    Sql.ISOLATION,
                                    "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"),
                            entry(Sql.REPLICA, REPLICA),
                            entry(Sql.ZERO_DATE, "{column} = 0"),
                            entry(Sql.EXACT, "CAST({value} AS BINARY)"),
                            entry(
                                    Sql.COLUMNS,
                                    "SELECT column_name, COALESCE(character_maximum_length, 0),"
                                            + " IF(character_set_name LIKE 'utf8%',"
                                            + " character_octet_length, 0), column_type,"
                                            + " column_default FROM information_schema.columns"
                                            + OF_TABLE),
                            entry(
                                    Sql.CASELESS,
                                    "SELECT column_name FROM information_schema.columns"
                                            + OF_TABLE
                                            + " AND RIGHT(collation_name, 3) = '_ci'"),
                            entry(
                                    Sql.PARTITIONING,
                                    "SELECT partition_expression"
                                            + " FROM information_schema.partitions"
                                            + OF_TABLE),
                            entry(Sql.DEFAULT_EXPRESSIONS, columnsWith("DEFAULT_GENERATED")),
                            entry(Sql.INVISIBLE, columnsWith("INVISIBLE")),
                            entry(Sql.STORED_JSON, "SELECT JSON_EXTRACT(?, '$')"),
                            entry(Sql.NOW, "SELECT UTC_TIMESTAMP(6)"),
                            entry(Sql.HOLD, "SELECT GET_LOCK('{name}', 60)"),
                            entry(Sql.IDLE_BRIEFLY, "SET wait_timeout = {seconds}"),
                            entry(Sql.IDLE_LONG, "SET wait_timeout = " + DAY),
                            entry(Sql.UNSHARE, "UNLOCK TABLES"),
                            entry(Sql.LIKE, "CREATE TABLE {staging} LIKE {target}"),
                            entry(
                                    Sql.UPDATE,
                                    "UPDATE {target} t JOIN {staging} s ON {match}"
                                            + " SET {assignments} WHERE {condition}"),
                            entry(
                                    Sql.TRANSACTIONAL,
                                    "SELECT 1 FROM information_schema.tables"
                                            + " JOIN information_schema.engines USING (engine)"
                                            + " WHERE table_schema = DATABASE()"
                                            + " AND table_name = ? AND transactions = 'YES'"),
                            entry(
                                    Sql.SIZES,
                                    "SELECT table_name, table_rows, data_length + index_length"
                                            + " FROM information_schema.tables"
                                            + " WHERE table_schema = DATABASE()"),
                            entry(
                                    Sql.CHECK,
                                    "SELECT check_clause FROM information_schema.check_constraints"
                                            + " WHERE constraint_schema = DATABASE()"
                                            + " AND constraint_name = ?")));

    private static final List<ColumnType> TYPES =
            List.of(
                    ColumnType.of("bit(1)", ValueKind.BOOLEAN, "boolean", "%s + 0"),
                    ColumnType.of("boolean", ValueKind.BOOLEAN, "boolean", TEXT),
                    ColumnType.of("bit", ValueKind.WHOLE, "decimal(20,0)", "%s + 0"),
                    // Adding 0 drops the leading zeros of ZEROFILL.
                    ColumnType.of(
                            "tinyint, tinyint unsigned, smallint, year",
                            ValueKind.WHOLE,
                            "int16",
                            "%s + 0"),
                    ColumnType.of(
                            "smallint unsigned, mediumint, mediumint unsigned, int, integer",
                            ValueKind.WHOLE,
                            "int32",
                            "%s + 0"),
                    ColumnType.of(
                            "int unsigned, integer unsigned, bigint",
                            ValueKind.WHOLE,
                            "int64",
                            "%s + 0"),
                    ColumnType.of("bigint unsigned", ValueKind.WHOLE, "decimal(20,0)", "%s + 0"),
                    ColumnType.of("decimal, decimal unsigned", ValueKind.DECIMAL, "decimal", TEXT),
                    // The server prints only six digits of a FLOAT.
                    ColumnType.of(
                            "float, float unsigned",
                            ValueKind.FLOAT,
                            "float32",
                            "CAST(%s * 1E0 AS CHAR)"),
                    ColumnType.of("double, double unsigned", ValueKind.DOUBLE, "float64", TEXT),
                    ColumnType.of("date", ValueKind.DATE, "date", TEXT),
                    ColumnType.of("time", ValueKind.TIME, "time", TEXT),
                    ColumnType.of("datetime", ValueKind.LOCAL, "timestamp", TEXT),
                    ColumnType.of("timestamp", ValueKind.INSTANT, "timestamp", TEXT),
                    ColumnType.of("char", ValueKind.PADDED, "string", "%s"),
                    ColumnType.of(
                            "varchar, tinytext, text, mediumtext, longtext",
                            ValueKind.TEXT,
                            "string",
                            "%s"),
                    ColumnType.of(
                            "enum, set, uuid, inet4, inet6", ValueKind.SPECIAL, "string", TEXT),
                    ColumnType.of("json", ValueKind.JSON, "string", "%s"),
                    ColumnType.of("binary", ValueKind.PADDED_BYTES, "bytes", "%s"),
                    ColumnType.of(
                            "varbinary, tinyblob, blob, mediumblob, longblob, geometry,"
                                    + " point, linestring, polygon, multipoint, multilinestring,"
                                    + " multipolygon, geometrycollection",
                            ValueKind.BYTES,
                            "bytes",
                            "%s"),
                    ColumnType.of(ColumnType.OTHER, ValueKind.SPECIAL, "string", TEXT));

    private static final Map<String, String> DEFINITIONS =
            Map.ofEntries(
                    entry("string", "longtext"),
                    entry("key", "varchar(255)"),
                    // Table names are case-sensitive.
                    entry("name", "varchar(190) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"),
                    entry("json", "json"),
                    entry("boolean", "boolean"),
                    entry("int8", "tinyint"),
                    entry("int16", "smallint"),
                    entry("int32", "int"),
                    entry("int64", "bigint"),
                    entry("decimal", "decimal"),
                    entry("float32", "float"),
                    entry("float64", "double"),
                    entry("date", "date"),
                    entry("time", "time(6)"),
                    // The range of TIMESTAMP ends in 2038.
                    entry("timestamp", "datetime(6)"),
                    entry("bytes", "longblob"));

    private static final Map<FailureKind, String> FAILURES =
            Map.ofEntries(
                    entry(FailureKind.LOGIN, "1045 1251 1698 1820 1862"),
                    entry(FailureKind.DATABASE_MISSING, "1049"),
                    entry(FailureKind.TABLE_MISSING, "1051 1146"),
                    entry(FailureKind.COLUMN_MISSING, "1054"),
                    entry(FailureKind.NO_RIGHT, "1044 1142 1143 1227 1370"),
                    entry(FailureKind.CONNECTION_LOST, "1053 1317 1927 2006 2013 4031"),
                    entry(FailureKind.SERVER_FULL, "1021 1037 1038 1040 1041 1114 1203 1206 1226"),
                    entry(FailureKind.LOCKED, "1205 1213 3572"),
                    entry(FailureKind.SYNTAX, "1060 1064 1149 1235 1248"),
                    entry(FailureKind.TOO_WIDE, "1117 1118"),
                    entry(FailureKind.UNCHANGEABLE, "1288 1442 1471"),
                    entry(FailureKind.TOO_LONG, "1406 3905 3906 3907"),
                    entry(FailureKind.OUT_OF_RANGE, "1264 1690 3752 3904"),
                    entry(FailureKind.NOT_OF_TYPE, "1265 1292 1366 1411 1416 3140 3751 3903"),
                    entry(FailureKind.VALUE_MISSING, "1048 1263 1364"),
                    entry(FailureKind.NO_SUCH_ROW, "1216 1452"),
                    entry(FailureKind.NO_PARTITION, "1526 1591"),
                    entry(FailureKind.STATEMENT_LOGGING, "1665"),
                    entry(FailureKind.DUPLICATE, "1062 1586"),
                    entry(FailureKind.CHECK, "1451 1644 3819 4025"));

    public static final Dialect MYSQL =
            dialect(
                    "MySQL",
                    new Driver(
                            "com.mysql.cj.jdbc.Driver",
                            "mysql-connector-j",
                            "jdbc:mysql://{host}:{port}/",
                            Integer.MIN_VALUE,
                            Map.of(
                                    "characterEncoding",
                                    "UTF-8",
                                    // Java's character sets differ from the server's.
                                    "characterSetResults",
                                    "UTF-8",
                                    "connectTimeout",
                                    MILLIS_TO_LOG_IN,
                                    "netTimeoutForStreamingResults",
                                    DAY,
                                    "rewriteBatchedStatements",
                                    "true",
                                    "transformedBitIsBoolean",
                                    "true"),
                            Map.of("sslMode", "VERIFY_IDENTITY"),
                            Map.of("sslMode", "DISABLED", "allowPublicKeyRetrieval", "true"),
                            Map.of(
                                    "trustCertificateKeyStoreUrl", "file:{store}",
                                    "trustCertificateKeyStoreType", "PKCS12",
                                    "trustCertificateKeyStorePassword", "{key}",
                                    "fallbackToSystemTrustStore", "false")));

    public static final Dialect MARIADB =
            dialect(
                    "MariaDB",
                    new Driver(
                            "org.mariadb.jdbc.Driver",
                            "mariadb-java-client",
                            "jdbc:mariadb://{host}:{port}/",
                            100,
                            Map.of("connectTimeout", MILLIS_TO_LOG_IN),
                            Map.of("sslMode", "verify-full"),
                            Map.of("sslMode", "disable", "allowPublicKeyRetrieval", "true"),
                            Map.of("serverSslCert", "{pem}")));

    private MysqlDialects() {}

    private static Dialect dialect(String product, Driver driver) {
        return new Dialect(
                product,
                driver,
                "`",
                Set.of(DialectFeature.REPLICA_STATUS),
                STATEMENTS,
                TYPES,
                DEFINITIONS,
                FAILURES);
    }

    /** Returns the query for the names of a table's columns that have an attribute. */
    private static String columnsWith(String attribute) {
        return "SELECT column_name FROM information_schema.columns"
                + OF_TABLE
                + " AND extra LIKE '%"
                + attribute
                + "%' ORDER BY ordinal_position";
    }
}
