package io.runink.spi.storage;

import java.util.regex.Pattern;

/**
 * Matches the files that a URI identifies: a single file, the files in a directory, or a glob
 * pattern, as for local files. Hidden files and the metadata files of data lake tools are excluded.
 *
 * @param prefix the common prefix of all matching names
 * @param names matches hidden files too
 * @param wild whether the URI is a pattern
 */
public record FilePattern(String prefix, Pattern names, boolean wild) {

    private static final String WILD = "*?[{";

    /** Matches hidden files and directories below the prefix. */
    private static final Pattern HIDDEN = Pattern.compile("(?:.*/)?[._].*", Pattern.DOTALL);

    /** Parses the path of a URI. */
    public static FilePattern of(String address) {
        int wild = 0;
        while (wild < address.length() && WILD.indexOf(address.charAt(wild)) < 0) {
            wild++;
        }
        if (wild < address.length()) {
            return new FilePattern(address.substring(0, wild), glob(address), true);
        }
        boolean folder = address.isEmpty() || address.endsWith("/");
        String inside = Pattern.quote(folder ? address : address + "/") + "[^/]+";
        return new FilePattern(
                address,
                Pattern.compile(folder ? inside : Pattern.quote(address) + "|" + inside),
                false);
    }

    boolean matches(String name) {
        int folder = prefix.lastIndexOf('/') + 1;
        // Object stores represent a directory as an empty object whose key ends in a slash.
        return !name.endsWith("/")
                && names.matcher(name).matches()
                && (name.equals(prefix)
                        || !HIDDEN.matcher(name.substring(Math.min(folder, name.length())))
                                .matches());
    }

    /** Converts a glob with the syntax of Java's path matcher. Unclosed brackets are literals. */
    private static Pattern glob(String address) {
        StringBuilder regex = new StringBuilder();
        int groups = 0;
        for (int i = 0; i < address.length(); i++) {
            char c = address.charAt(i);
            switch (c) {
                case '*' -> {
                    boolean across = i + 1 < address.length() && address.charAt(i + 1) == '*';
                    regex.append(across ? ".*" : "[^/]*");
                    i += across ? 1 : 0;
                }
                case '?' -> regex.append("[^/]");
                case '{' -> {
                    boolean closes = address.indexOf('}', i) > 0;
                    regex.append(closes ? "(?:" : "\\{");
                    groups += closes ? 1 : 0;
                }
                case '}' -> {
                    regex.append(groups > 0 ? ")" : "\\}");
                    groups -= groups > 0 ? 1 : 0;
                }
                case ',' -> regex.append(groups > 0 ? '|' : ',');
                case '[' -> {
                    int end = address.indexOf(']', i + 2);
                    regex.append(end < 0 ? "\\[" : characters(address.substring(i + 1, end)));
                    i = end < 0 ? i : end;
                }
                default -> regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        return Pattern.compile(regex + ")".repeat(groups), Pattern.DOTALL);
    }

    private static String characters(String set) {
        boolean not = set.startsWith("!");
        String of = (not ? set.substring(1) : set).replaceAll("([\\\\\\[\\]&^])", "\\\\$1");
        return "[" + (not ? "^/" : "") + of + "]";
    }
}
