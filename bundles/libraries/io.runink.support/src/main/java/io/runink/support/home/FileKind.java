package io.runink.support.home;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The governance files of a home. Replication, retention, backup and erasure all take their
 * directories from this table, so a new kind cannot be missing from one of them.
 */
public enum FileKind {
    CONTRACTS("contracts", "contracts", "", Backup.INCLUDED, Erasure.NOTHING),
    DAGS("dags", "dags", "dags", Backup.INCLUDED, Erasure.NOTHING),
    ERASURES("erasures", "erasures", "", Backup.INCLUDED, Erasure.NOTHING),
    HISTORY("history", "history", "history", Backup.INCLUDED, Erasure.WORDS),
    LINEAGE("lineage", "lineage", "lineage", Backup.INCLUDED, Erasure.WORDS),
    LOGS("logs", "logs/runs", "logs", Backup.INCLUDED, Erasure.WORDS),
    PROFILES("profiles", "profiles", "", Backup.INCLUDED, Erasure.QUANTILES),
    QUARANTINE("quarantine", "quarantine", "quarantine", Backup.INCLUDED, Erasure.ROWS),
    ROWS("rows", "rows", "lineage", Backup.INCLUDED, Erasure.NOTHING),
    SHARED("shared", "shared", "", Backup.OMITTED, Erasure.NOTHING),
    STAGED("staged", "staged/attempts", "", Backup.INCLUDED, Erasure.NOTHING),
    UNDO("undo", "undo/attempts", "", Backup.OMITTED, Erasure.NOTHING);

    /** Whether a backup has the replicated files of a kind. */
    public enum Backup {
        INCLUDED,

        /** Only the original cluster can use the files, so a restore removes them. */
        OMITTED
    }

    /** The effect of an erasure on the files of a kind. */
    public enum Erasure {
        NOTHING,

        /** Personal values are overwritten in place. */
        WORDS,

        /** The quantiles of personal columns are removed. */
        QUANTILES,

        /** The person's rows are blanked. */
        ROWS
    }

    /** Hidden and temporary files, and names that could leave the home or break the file index. */
    private static final Pattern LOCAL = Pattern.compile("/\\.|//|/$|\\.(tmp|writing)$|\\p{Cntrl}");

    /** The history that a node wrote for itself. Its runs are imported into shared files. */
    private static final Pattern OWN_HISTORY = Pattern.compile("history/\\d{8}\\.jsonl");

    private final String directory;
    private final String replicated;
    private final String retention;
    private final Backup backup;
    private final Erasure erasure;

    FileKind(
            String directory, String replicated, String retention, Backup backup, Erasure erasure) {
        this.directory = directory;
        this.replicated = replicated;
        this.retention = retention;
        this.backup = backup;
        this.erasure = erasure;
    }

    /** Returns the directory, relative to the home. */
    public String directory() {
        return directory;
    }

    /** Returns the directory in a home. */
    public Path in(Path home) {
        return home.resolve(directory);
    }

    /** Returns the part of the directory that all nodes share, relative to the home. */
    public String replicated() {
        return replicated;
    }

    /** Returns the prefix of the retention settings; empty if the files do not expire. */
    public String retention() {
        return retention;
    }

    /** Returns whether a path, relative to the home, is in this kind's directory. */
    public boolean contains(String path) {
        return path.startsWith(directory + "/");
    }

    /** Returns whether all nodes share the file at a path that is relative to the home. */
    public static boolean isReplicated(String path) {
        return Stream.of(values()).anyMatch(it -> path.startsWith(it.replicated + "/"))
                && !LOCAL.matcher(path).find()
                && !isOwnHistory(path);
    }

    /** Returns whether a path is that of a history file from before the node shared its files. */
    public static boolean isOwnHistory(String path) {
        return OWN_HISTORY.matcher(path).matches();
    }

    /** Returns the kinds that have a backup rule. */
    public static Stream<FileKind> with(Backup rule) {
        return Stream.of(values()).filter(it -> it.backup == rule);
    }

    /** Returns the kinds that have one of the erasure rules. */
    public static Stream<FileKind> with(Erasure... rules) {
        return Stream.of(values()).filter(it -> List.of(rules).contains(it.erasure));
    }
}
