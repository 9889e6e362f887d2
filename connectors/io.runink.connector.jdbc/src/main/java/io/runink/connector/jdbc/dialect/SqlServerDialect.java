package io.runink.connector.jdbc.dialect;

import static java.util.Map.entry;

import io.runink.relational.FailureKind;
import io.runink.relational.ValueKind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The dialect of Microsoft SQL Server 2016 and later, and of Azure SQL. */
public final class SqlServerDialect {

    private static final String TEXT = "CAST(%s AS varchar(64))";

    private static final Statements STATEMENTS =
            new Statements(
                    List.of(
                            // Otherwise the user's language may put 2026-02-01 in January.
                            "SET DATEFORMAT ymd",
                            "SET LOCK_TIMEOUT 60000",
                            "SET NOCOUNT OFF",
                            "SET XACT_ABORT ON"),
                    List.of(
                            // A pending lock blocks writers, so wait only briefly.
                            "SET LOCK_TIMEOUT 5000",
                            "SELECT TOP (1) 1 FROM {target} WITH (TABLOCK, HOLDLOCK)"),
                    Map.ofEntries(
                            entry(Sql.SNAPSHOT, "SET TRANSACTION ISOLATION LEVEL SNAPSHOT"),
                            entry(
                                    Sql.NOW,
                                    "SELECT CAST(CAST(SYSUTCDATETIME() AS datetime2(6))"
                                            + " AS varchar(26))"),
                            entry(
                                    Sql.REPLICA,
                                    "SELECT 1 WHERE DATABASEPROPERTYEX(DB_NAME(), 'Updateability')"
                                            + " = 'READ_ONLY'"),
                            entry(Sql.EXACT, "CAST({value} AS varbinary(max))"),
                            entry(Sql.MOMENT, "CAST('{time}' AS datetime2(6))"),
                            entry(
                                    Sql.HOLD,
                                    "SET NOCOUNT ON; DECLARE @held int;"
                                            + " EXEC @held = sp_getapplock @Resource = '{name}',"
                                            + " @LockMode = 'Exclusive', @LockOwner = 'Session',"
                                            + " @LockTimeout = 60000;"
                                            + " SET NOCOUNT OFF;"
                                            + " SELECT CASE WHEN @held >= 0 THEN 1 ELSE 0 END"),
                            // UNION ALL turns an identity column into a plain column.
                            entry(
                                    Sql.LIKE,
                                    "SELECT {columns} INTO {staging} FROM {target} WHERE 1 = 0"
                                            + " UNION ALL"
                                            + " SELECT {columns} FROM {target} WHERE 1 = 0"),
                            entry(Sql.UPDATE, Statements.MERGE + ";"),
                            entry(
                                    Sql.INSTEAD_OF,
                                    "SELECT 1 FROM sys.triggers WHERE parent_id = OBJECT_ID(?)"
                                            + " AND is_instead_of_trigger = 1 AND is_disabled = 0"),
                            entry(
                                    Sql.ROW_SECURITY,
                                    "SELECT 1 FROM sys.security_predicates f JOIN"
                                            + " sys.security_policies p ON f.object_id ="
                                            + " p.object_id WHERE is_enabled = 1 AND"
                                            + " predicate_type = 0 AND target_object_id ="
                                            + " OBJECT_ID(QUOTENAME(?) + '.' + QUOTENAME(?))"),
                            entry(Sql.NUMBERED, "SET IDENTITY_INSERT {target} ON"),
                            entry(
                                    Sql.SCHEMAS,
                                    "SELECT DISTINCT SCHEMA_NAME(schema_id) FROM sys.objects"
                                            + " WHERE type IN ('U', 'V') AND is_ms_shipped = 0"),
                            entry(
                                    Sql.SIZES,
                                    "SELECT t.name, SUM(CASE WHEN a.type = 1 AND p.index_id < 2"
                                            + " THEN p.rows ELSE 0 END), SUM(a.total_pages) * 8192"
                                            + " FROM sys.tables t"
                                            + " JOIN sys.partitions p ON p.object_id = t.object_id"
                                            + " JOIN sys.allocation_units a"
                                            + " ON a.container_id = p.partition_id"
                                            + " WHERE t.schema_id = SCHEMA_ID(?) GROUP BY t.name"),
                            // Only char, varchar and text; the other types use UTF-16.
                            entry(
                                    Sql.ENCODINGS,
                                    "SELECT name, REPLACE(CONCAT('windows-',"
                                            + " CAST(COLLATIONPROPERTY(collation_name, 'CodePage')"
                                            + " AS int)), 'windows-65001', 'UTF-8')"
                                            + " FROM sys.columns"
                                            + " WHERE object_id = OBJECT_ID('{target}')"
                                            + " AND system_type_id IN (35, 167, 175)")));

    private static final List<ColumnType> TYPES =
            List.of(
                    ColumnType.of("bit", ValueKind.BOOLEAN, "boolean", "CAST(%s AS int)"),
                    ColumnType.of("tinyint, smallint", ValueKind.WHOLE, "int16", TEXT),
                    ColumnType.of("int", ValueKind.WHOLE, "int32", TEXT),
                    ColumnType.of("bigint", ValueKind.WHOLE, "int64", TEXT),
                    ColumnType.of("decimal, numeric", ValueKind.DECIMAL, "decimal", TEXT),
                    // By default, these are printed with only two decimal places.
                    ColumnType.of(
                            "money, smallmoney",
                            ValueKind.DECIMAL,
                            "decimal",
                            "CAST(CAST(%s AS decimal(19,4)) AS varchar(64))"),
                    // The server prints only six digits, but the driver returns the exact value.
                    ColumnType.of("real", ValueKind.FLOAT, "float32", "%s"),
                    ColumnType.of("float", ValueKind.DOUBLE, "float64", "%s"),
                    ColumnType.of("date", ValueKind.DATE, "date", TEXT),
                    ColumnType.of("time", ValueKind.TIME, "time", TEXT),
                    ColumnType.of("datetime2", ValueKind.LOCAL, "timestamp", TEXT),
                    // By default, these are printed with month names: Jan 31 2026.
                    ColumnType.of(
                            "datetime, smalldatetime",
                            ValueKind.LOCAL,
                            "timestamp",
                            "CAST(CAST(%s AS datetime2(3)) AS varchar(64))"),
                    ColumnType.of(
                            "datetimeoffset",
                            ValueKind.INSTANT,
                            "timestamp",
                            "CAST(CAST(%s AT TIME ZONE 'UTC' AS datetime2) AS varchar(64))"),
                    ColumnType.of("char, nchar", ValueKind.PADDED, "string", "RTRIM(%s)"),
                    ColumnType.of(
                            "varchar, nvarchar, text, ntext, sysname",
                            ValueKind.TEXT,
                            "string",
                            "%s"),
                    ColumnType.of("json", ValueKind.JSON, "string", "CAST(%s AS nvarchar(max))"),
                    ColumnType.of("binary", ValueKind.PADDED_BYTES, "bytes", "%s"),
                    // In SQL Server, a timestamp is a row version, not a time.
                    ColumnType.of(
                            "varbinary, image, timestamp, rowversion",
                            ValueKind.BYTES,
                            "bytes",
                            "%s"),
                    ColumnType.of(
                            ColumnType.OTHER,
                            ValueKind.SPECIAL,
                            "string",
                            "CAST(%s AS nvarchar(max))"));

    private static final Map<String, String> DEFINITIONS =
            Map.ofEntries(
                    entry("string", "nvarchar(max)"),
                    entry("key", "nvarchar(255)"),
                    entry("name", "nvarchar(190) COLLATE Latin1_General_100_BIN2"),
                    entry("json", "nvarchar(max)"),
                    entry("boolean", "bit"),
                    // A tinyint is unsigned.
                    entry("int8", "smallint"),
                    entry("int16", "smallint"),
                    entry("int32", "int"),
                    entry("int64", "bigint"),
                    entry("decimal", "decimal"),
                    entry("float32", "real"),
                    entry("float64", "float"),
                    entry("date", "date"),
                    entry("time", "time(6)"),
                    entry("timestamp", "datetime2(6)"),
                    entry("bytes", "varbinary(max)"));

    private static final Map<FailureKind, String> FAILURES =
            Map.ofEntries(
                    entry(FailureKind.LOGIN, "18452 18456 18470 18486 18487 18488"),
                    entry(FailureKind.DATABASE_MISSING, "911 4060"),
                    entry(FailureKind.TABLE_MISSING, "208 3701 4902"),
                    entry(FailureKind.COLUMN_MISSING, "207"),
                    entry(FailureKind.NO_RIGHT, "229 230 262 297 300 916 1088 2760 15247"),
                    entry(FailureKind.CONNECTION_LOST, "596 6002 6005 10053 10054 10060"),
                    entry(FailureKind.SERVER_FULL, "701 802 1101 1105 3967 8645 9002 10928 10929"),
                    entry(FailureKind.LOCKED, "1205 1222 3960 3961"),
                    entry(FailureKind.SNAPSHOT_OFF, "3952"),
                    entry(FailureKind.SYNTAX, "102 105 156 170 1033 4104 8155 8156"),
                    entry(FailureKind.TOO_LONG, "2628 8152"),
                    entry(FailureKind.OUT_OF_RANGE, "220 232 1007 8115"),
                    entry(FailureKind.NOT_OF_TYPE, "241 242 245 295 8114 8134 8169 9420"),
                    entry(FailureKind.VALUE_MISSING, "515"),
                    entry(FailureKind.RAISED, "3609 50000-2147483647"),
                    // Foreign key violations have the same code; only the message differs.
                    entry(FailureKind.CHECK, "547 544 550 8102"),
                    entry(FailureKind.DUPLICATE, "2601 2627 8672"));

    public static final Dialect SQL_SERVER =
            new Dialect(
                    "SQL Server",
                    new Driver(
                            "com.microsoft.sqlserver.jdbc.SQLServerDriver",
                            "mssql-jdbc",
                            "jdbc:sqlserver://{host}:{port}",
                            1000,
                            Map.of(
                                    "databaseName", "{database}",
                                    "applicationName", "Runink",
                                    "loginTimeout", "30",
                                    // A new session would have lost the lock and the snapshot.
                                    "connectRetryCount", "0"),
                            Map.of("encrypt", "true", "trustServerCertificate", "false"),
                            Map.of("encrypt", "false"),
                            Map.of(
                                    "trustStore", "{store}",
                                    "trustStoreType", "PKCS12",
                                    "trustStorePassword", "{key}")),
                    "\"",
                    Set.of(
                            DialectFeature.SCHEMAS,
                            DialectFeature.CASELESS,
                            DialectFeature.BARE_COPIES),
                    STATEMENTS,
                    TYPES,
                    DEFINITIONS,
                    FAILURES);

    private SqlServerDialect() {}
}
