package io.runink.agent.depot;

import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request from one node to another for a chunk of a file.
 *
 * @param kind the kind of file
 * @param name a digest or a run ID that identifies the file on both nodes
 * @param offset the position of the chunk's first byte
 */
record FileChunkRequest(Kind kind, String name, long offset) {

    private static final Pattern FORM =
            Pattern.compile("([A-Z]+) ([0-9A-Za-z][0-9A-Za-z._-]{0,199}) ([0-9]{1,18})");

    /** The kinds of files that nodes exchange. */
    enum Kind {
        /** A compiled DAG, by the hex SHA-256 of its jar. */
        DAG(FileKind.DAGS.directory(), ".jar"),
        /** A file that a command needs, by its hex SHA-256. */
        FILE(FileKind.DAGS.directory(), ".file"),
        /** The rejected rows of a run. */
        REJECTED(FileKind.QUARANTINE.directory(), ".jsonl"),
        /** The provenance of a run's output rows. */
        ORIGINS(FileKind.ROWS.directory(), ".rows"),
        /** The lineage of a run. */
        LINEAGE(FileKind.LINEAGE.directory(), ".jsonl"),
        /** The log entries of a run. */
        LOG("", ""),
        /** A plugin build, identified by its hex SHA-256, a hyphen and its name. */
        BUILD("", "");

        private final String folder;
        private final String suffix;

        Kind(String folder, String suffix) {
            this.folder = folder;
            this.suffix = suffix;
        }

        /** Returns the path of the file in a home. Does not apply to logs and builds. */
        Path in(Path home, String name) {
            return home.resolve(folder).resolve(name + suffix);
        }
    }

    byte[] question() {
        return (kind + " " + name + " " + offset).getBytes(StandardCharsets.US_ASCII);
    }

    static FileChunkRequest parse(byte[] question) throws IOException {
        Matcher form = FORM.matcher(new String(question, StandardCharsets.US_ASCII));
        if (!form.matches()) {
            throw new IOException("malformed file request");
        }
        for (Kind kind : Kind.values()) {
            if (kind.name().equals(form.group(1))) {
                return new FileChunkRequest(kind, form.group(2), Long.parseLong(form.group(3)));
            }
        }
        throw new IOException("that node does not support files of kind '" + form.group(1) + "'");
    }
}
