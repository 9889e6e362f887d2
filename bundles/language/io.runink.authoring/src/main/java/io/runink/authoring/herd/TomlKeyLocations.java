package io.runink.authoring.herd;

import io.runink.api.error.Location;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the source locations of TOML keys, because the parser reports positions only for syntax
 * errors. Recognizes {@code key =} lines below {@code [table]} lines, the usual layout of a herd
 * definition. Dotted and inline keys get the location of their table or of the file.
 */
final class TomlKeyLocations {

    private static final Pattern TABLE = Pattern.compile("\\s*\\[\\s*([\\w\".-]+).*");
    private static final Pattern KEY = Pattern.compile("(\\s*)\"?([\\w-]+)\"?\\s*[.=].*");

    private final String file;
    private final Map<String, Location> places = new HashMap<>();

    TomlKeyLocations(String file, String text) {
        this.file = file;
        String table = "";
        int number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            number++;
            Matcher header = TABLE.matcher(line);
            Matcher key = KEY.matcher(line);
            if (header.matches()) {
                table = header.group(1).replace("\"", "");
                Location place = new Location(file, number, line.indexOf('[') + 1);
                places.putIfAbsent(table, place);
                places.putIfAbsent(table.replaceFirst("\\..*", ""), place);
            } else if (key.matches()) {
                String path = table.isEmpty() ? key.group(2) : table + "." + key.group(2);
                places.putIfAbsent(path, new Location(file, number, key.group(1).length() + 1));
            }
        }
    }

    /** Returns the location of {@code table.key}, falling back to the table and then the file. */
    Location of(String path) {
        Location exact = places.get(path);
        if (exact != null) {
            return exact;
        }
        int dot = path.lastIndexOf('.');
        return dot < 0 ? Location.of(file) : of(path.substring(0, dot));
    }
}
