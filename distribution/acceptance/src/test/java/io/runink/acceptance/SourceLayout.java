package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The ways in which a file can store the same table. */
enum SourceLayout {
    CSV("csv", ""),
    /** A preview would select the larger second sheet, but a run reads the first. */
    FIRST_SHEET("xlsx", ""),
    NO_HEADER("csv", ", header-line=0"),
    JSON_DOCUMENT("json", ", rows=\"data.rows\""),
    TABLE("sqlite", ", table=\"people\""),
    TITLE("csv", ", header-line=2"),
    NAMED_SHEET("xlsx", ", sheet=\"second\"");

    private static final String SQLITE =
            """
            import sqlite3, sys
            header, *rows = sys.argv[2].splitlines()
            with sqlite3.connect(sys.argv[1]) as db:
                db.execute('CREATE TABLE other AS SELECT 1 AS number')
                db.execute('CREATE TABLE people ("%s")' % header.replace(',', '","'))
                for row in rows:
                    values = [it or None for it in row.split(',')]
                    db.execute('INSERT INTO people VALUES (%s)' % ','.join('?' * len(values)), values)
            """;

    private final String scheme;
    private final String options;

    SourceLayout(String scheme, String options) {
        this.scheme = scheme;
        this.options = options;
    }

    String uri(String name) {
        return scheme + "://" + name + "." + scheme;
    }

    /** Returns the first arguments of a source tag. */
    String arguments(String name) {
        return "\"" + uri(name) + "\"" + options;
    }

    /** Replaces a file with a table, which is given as CSV with a header and without quotes. */
    void write(Path folder, String name, String table) throws IOException, InterruptedException {
        Path file = folder.resolve(name + "." + scheme);
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        String other = "x,y,z\n" + "1,2,3\n".repeat(190);
        switch (this) {
            case CSV -> Files.writeString(file, table);
            case NO_HEADER -> Files.writeString(file, table.substring(table.indexOf('\n') + 1));
            case TITLE -> Files.writeString(file, "Export\n" + table.replace(',', ';'));
            case JSON_DOCUMENT -> Files.writeString(file, document(table.lines().toList()));
            case FIRST_SHEET -> workbook(file, "Export\n" + table, other);
            case NAMED_SHEET -> workbook(file, other, "a,title,as,wide,as,rows\n" + table);
            case TABLE ->
                    assertThat(
                                    new ProcessBuilder(
                                                    "python3", "-c", SQLITE, file.toString(), table)
                                            .start()
                                            .waitFor())
                            .isZero();
        }
    }

    private static String document(List<String> lines) {
        return lines.stream()
                .skip(1)
                .map(it -> object(lines.getFirst().split(",", -1), it.split(",", -1)))
                .collect(Collectors.joining(",\n", "{\"data\": {\"rows\": [\n", "]}}\n"));
    }

    private static String object(String[] names, String[] values) {
        return IntStream.range(0, names.length)
                .mapToObj(i ->
                        "\"%s\": \"%s\"".formatted(names[i], values[i]).replace("\"\"", "null"))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static void workbook(Path file, String first, String second) throws IOException {
        Map<String, String> parts =
                Map.of(
                        "xl/workbook.xml",
                        """
                        <workbook xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main'
                            xmlns:r='http://purl.oclc.org/ooxml/officeDocument/relationships'><sheets>
                          <sheet name='first' r:id='a'/><sheet name='second' r:id='b'/>
                        </sheets></workbook>
                        """,
                        "xl/_rels/workbook.xml.rels",
                        """
                        <Relationships>
                          <Relationship Id='a' Target='a.xml'/><Relationship Id='b' Target='b.xml'/>
                        </Relationships>
                        """,
                        "xl/a.xml",
                        sheet(first),
                        "xl/b.xml",
                        sheet(second));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static String sheet(String table) {
        return "<worksheet xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main'><sheetData>"
                + table.lines().map(SourceLayout::row).collect(Collectors.joining())
                + "</sheetData></worksheet>";
    }

    private static String row(String line) {
        return Stream.of(line.split(",", -1))
                .map(it ->
                        it.isEmpty() ? "<c/>" : "<c t='inlineStr'><is><t>" + it + "</t></is></c>")
                .collect(Collectors.joining("", "<row>", "</row>"));
    }
}
