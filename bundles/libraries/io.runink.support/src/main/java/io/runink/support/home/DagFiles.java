package io.runink.support.home;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Names the compiled DAGs of a home, and the files that their commands need, by digest. */
public record DagFiles(Path home) {

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** Returns whether a string is the digest of a DAG rather than a file name. */
    public static boolean isDigest(String named) {
        return DIGEST.matcher(named).matches();
    }

    /** Returns the file name of a DAG. Its digest begins with the algorithm, as in "sha256:". */
    public static String name(String digest) {
        return digest.substring(digest.indexOf(':') + 1) + ".jar";
    }

    public Path jar(String digest) {
        return FileKind.DAGS.in(home).resolve(name(digest));
    }

    /** Returns the copy of a command's file, by its hexadecimal digest. */
    public Path commandFile(String sha256) {
        return FileKind.DAGS.in(home).resolve(sha256 + ".file");
    }
}
