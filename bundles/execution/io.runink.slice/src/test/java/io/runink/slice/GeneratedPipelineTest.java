package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.json.Json;
import io.runink.slice.GeneratedPipeline.Proposed;
import io.runink.slice.GeneratedPipeline.Run;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proposed pipeline runs on the file that it came from, and changes no value. */
final class GeneratedPipelineTest {

    private static final int SEEDS = Boolean.getBoolean("runink.long") ? 400 : 6;

    private static final List<String> NAMES =
            List.of(
                    "id",
                    "ID",
                    "Order ID",
                    "order_id",
                    "a b c",
                    "a bc",
                    "a",
                    "A",
                    "a2",
                    "class",
                    "2024",
                    "größe",
                    "%",
                    "#",
                    "is it ok to do it ".repeat(6),
                    "say \"hi\"",
                    "column_1",
                    "List");

    /** Values that resemble a type, but that it would reject or change. */
    private static final List<String> TRAPS =
            List.of(
                    "007",
                    "12E3",
                    "01.10",
                    "5.",
                    "+41",
                    "1e999",
                    "2026-02-31",
                    "25:00",
                    "31/02/2026",
                    "2026-03-31T09:30:00.123456789Z",
                    "2026-03-31T24:00:00",
                    "[a]",
                    "{b}",
                    "x,y",
                    "José",
                    "9".repeat(45),
                    "0." + "3".repeat(45),
                    "a\nb",
                    "\u00a0");

    private static final List<String> PATTERNS =
            List.of(
                    "uuuu-MM-dd",
                    "d.M.uuuu",
                    "uuuu/MM/dd",
                    "d MMM uuuu",
                    "dd/MM/uuuu",
                    "M/d/uuuu",
                    "M/d/uuuu H:mm",
                    "uuuu-MM-dd HH:mm",
                    "uuuu-MM-dd'T'HH:mm:ss'Z'",
                    "d-MMM-uu");

    @TempDir Path folder;

    private GeneratedPipeline file(String format, String text) throws IOException {
        return new GeneratedPipeline(folder, format, text.getBytes(StandardCharsets.UTF_8));
    }

    private record Outcome(Proposal proposal, List<String> warnings, Run run) {}

    private Outcome generate(String format, String text) throws Exception {
        GeneratedPipeline file = file(format, text);
        Proposed proposed = file.propose(Map.of());
        Run run = file.run(proposed.proposal());
        assertThat(run.rejected()).as(proposed.proposal().java()).isEmpty();
        return new Outcome(proposed.proposal(), proposed.warnings(), run);
    }

    /** A value as it is written, and what it means: a number, an instant or the text itself. */
    private record Cell(String text, Object meaning) {}

    private static Cell cell(Random random, int kind, String pattern, boolean comma) {
        if (kind < 4) {
            BigDecimal number =
                    switch (kind) {
                        case 0 -> BigDecimal.valueOf(random.nextLong() >> random.nextInt(64));
                        case 1 -> BigDecimal.valueOf(random.nextInt(), 2);
                        case 2 -> BigDecimal.valueOf(random.nextLong(), 4 + random.nextInt(15));
                        default -> BigDecimal.valueOf(random.nextGaussian() / 1e5);
                    };
            String text =
                    kind == 1
                            ? String.format(comma ? Locale.GERMANY : Locale.US, "%,.2f", number)
                            : comma ? number.toPlainString().replace('.', ',') : number.toString();
            return new Cell(text, number);
        }
        if (kind == 4) {
            String word = random.nextBoolean() ? "true" : "false";
            return new Cell(word, word);
        }
        if (kind == 5) {
            return trap(random);
        }
        LocalDateTime time =
                LocalDateTime.of(2026, 1 + random.nextInt(12), 13 + random.nextInt(16), 0, 0)
                        .plusMinutes(pattern.contains("H") ? random.nextInt(1440) : 0);
        return new Cell(
                DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time),
                time.toInstant(ZoneOffset.UTC));
    }

    private static Cell trap(Random random) {
        String text = TRAPS.get(random.nextInt(TRAPS.size()));
        return new Cell(text, text);
    }

    private static List<Cell> column(Random random, int rows, boolean comma) {
        int kind = random.nextInt(8);
        String pattern = PATTERNS.get(random.nextInt(PATTERNS.size()));
        List<Cell> cells = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            cells.add(cell(random, kind, pattern, comma));
        }
        switch (random.nextInt(6)) {
            case 0 -> cells.set(rows - 1, trap(random));
            case 1 -> cells.set(rows - 1, new Cell(random.nextBoolean() ? " " : "N/A", ""));
            default -> {}
        }
        return cells;
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\"", "\"\"") + "\"";
    }

    @Test
    void randomFilesRunWithoutChangingAValue() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            boolean json = seed % 3 == 2;
            boolean comma = !json && random.nextBoolean();
            int rows = 3 + random.nextInt(20);
            List<String> names = new ArrayList<>(NAMES);
            Collections.shuffle(names, random);
            if (!json) {
                names.addAll(List.of("", "id"));
            }
            List<List<Cell>> columns =
                    names.stream().map(_ -> column(random, rows, comma)).toList();
            String text = json ? json(names, columns) : csv(names, columns, comma ? ";" : ",");
            text = !json && random.nextBoolean() ? "Report of März\n\n" + text : text;
            Charset encoding = Charset.forName(random.nextBoolean() ? "UTF-8" : "windows-1252");
            if (!encoding.equals(StandardCharsets.UTF_8)) {
                text = text.replace("größe", "size");
            }
            GeneratedPipeline file =
                    new GeneratedPipeline(folder, json ? "json" : "csv", text.getBytes(encoding));

            Proposal proposal = file.propose(Map.of()).proposal();
            Contract contract = file.compile(proposal);
            Run run = file.run(contract, proposal.options());

            String context = "seed " + seed + ", " + proposal.options();
            assertThat(run.rejected()).as(context).isEmpty();
            assertThat(run.warnings()).as(context).isEmpty();
            assertThat(run.rows()).as(context).hasSize(rows);
            assertThat(contract.fields()).as(context).hasSameSizeAs(names);
            for (int row = 0; row < rows; row++) {
                Map<String, String> values = values(run.rows().get(row));
                for (int i = 0; i < names.size(); i++) {
                    String value = values.getOrDefault(contract.fields().get(i).name(), "");
                    assertThat(
                                    same(
                                            columns.get(i).get(row),
                                            contract.fields().get(i).type(),
                                            value))
                            .as("row %d, column %d is '%s'; %s", row, i, value, context)
                            .isTrue();
                }
            }
        }
    }

    /** Parses a flat JSON object, retaining the digits of its numbers and omitting nulls. */
    private static Map<String, String> values(String json) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            for (String name = parser.nextFieldName();
                    name != null;
                    name = parser.nextFieldName()) {
                if (parser.nextToken() != JsonToken.VALUE_NULL) {
                    values.put(name, parser.getText());
                }
            }
        }
        return values;
    }

    private static boolean same(Cell cell, DataType type, String value) {
        if (type.kind() == Kind.STRING) {
            return value.equals(cell.text());
        }
        return switch (cell.meaning()) {
            case BigDecimal number -> number.compareTo(new BigDecimal(value)) == 0;
            case Instant time ->
                    time.equals(
                            Instant.parse(type.kind() == Kind.DATE ? value + "T00:00:00Z" : value));
            default -> value.equals(cell.meaning());
        };
    }

    private static String csv(List<String> names, List<List<Cell>> columns, String separator) {
        StringBuilder text = new StringBuilder();
        for (int row = -1; row < columns.getFirst().size(); row++) {
            for (int i = 0; i < names.size(); i++) {
                text.append(i == 0 ? "" : separator)
                        .append(quoted(row < 0 ? names.get(i) : columns.get(i).get(row).text()));
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static String json(List<String> names, List<List<Cell>> columns) {
        List<String> rows = new ArrayList<>();
        for (int row = 0; row < columns.getFirst().size(); row++) {
            List<String> members = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                Cell cell = columns.get(i).get(row);
                boolean bare = cell.meaning() instanceof BigDecimal && !cell.text().contains(",");
                members.add(
                        Json.text(names.get(i))
                                + ":"
                                + (bare ? cell.text() : Json.text(cell.text())));
            }
            rows.add("{" + String.join(",", members) + "}");
        }
        return String.join("\n", rows);
    }

    @Test
    void linesAboveTheHeaderAreSkippedAndReported() throws Exception {
        Outcome outcome =
                generate(
                        "csv",
                        "Stock,,\nAs of May,by Eve,\npart,price,count\nnut,0.10,7\nbolt,0.25,9\n");

        assertThat(outcome.proposal().options()).containsEntry("header-line", List.of("3"));
        assertThat(outcome.proposal().doubts())
                .singleElement()
                .asString()
                .contains("header-line=3");
        assertThat(outcome.warnings())
                .singleElement()
                .asString()
                .contains("RNK-SOURCE-007", "numbered 1-2");
        assertThat(outcome.run().rows())
                .hasSize(2)
                .contains("{\"part\":\"nut\",\"price\":0.10,\"count\":7}");
    }

    @Test
    void aHeaderMayContainFiguresAndAFileMayHaveNone() throws Exception {
        assertThat(generate("csv", "town,0-9,38,total\nAix,1,2,3\nUlm,4,5,9\n").run().rows())
                .hasSize(2);
        Outcome headless = generate("csv", "Aix;1,5;2,5\nUlm;3,5;4,5\n");
        assertThat(headless.proposal().options()).containsEntry("header-line", List.of("0"));
        assertThat(headless.run().rows()).hasSize(2).first().asString().contains("\"column2\":1.5");
    }

    @Test
    void aLineThatCouldBeTheHeaderOfAPivotTableRequiresAChoice() throws Exception {
        assertThatThrownBy(() -> generate("csv", "store,10,20,50\nAix,7,2,3\n"))
                .hasMessageContaining("RNK-CONNECTOR-005");
        assertThat(generate("csv", "Ulm,20,10,50\nAix,7,2,3\n").run().rows()).hasSize(2);
    }

    @Test
    void aColumnWithoutANameIsReadOrReported() throws Exception {
        String text = ",may,june,\nAix,1,2,\nUlm,3,4,\n";
        Outcome outcome = generate("csv", text);
        assertThat(outcome.warnings())
                .singleElement()
                .asString()
                .contains("RNK-SOURCE-010", "'column_1';");
        assertThat(outcome.run().rows()).contains("{\"column1\":\"Aix\",\"may\":1,\"june\":2}");
        assertThat(outcome.run().warnings()).isEmpty();

        Run fixed =
                file("csv", text).run(file("csv", "may,june\n1,2\n").propose(Map.of()).proposal());
        assertThat(fixed.warnings())
                .singleElement()
                .asString()
                .contains("RNK-SOURCE-010", "column 1,");
    }

    @Test
    void theLargestArrayHasTheRowsAndOtherMembersAreReported() throws Exception {
        String text =
                "{\"notes\":[{\"a\":1}],\"page\":1,"
                        + "\"in\":{\"items\":[{\"n\":1},{\"n\":2}],\"links\":[{\"b\":1}]}}";
        Outcome outcome = generate("json", text);

        assertThat(outcome.run().rows()).containsExactly("{\"n\":1}", "{\"n\":2}");
        assertThat(outcome.warnings().getFirst())
                .contains("RNK-SOURCE-007", "'notes', 'page', 'in.links'");
        assertThat(outcome.run().warnings())
                .singleElement()
                .asString()
                .contains("'notes', 'in.links'");

        GeneratedPipeline whole = file("json", text);
        assertThat(whole.run(whole.propose(Map.of("rows", List.of("."))).proposal()).rows())
                .containsExactly(text);
    }

    @Test
    void jsonLinesWithArraysAreRows() throws Exception {
        String line = "{\"n\":1,\"lines\":[{\"a\":1}],\"none\":[],\"empty\":{}}";

        assertThat(generate("json", line + "\n" + line + "\n").run().rows())
                .containsExactly(line, line);
    }

    @Test
    void nestedValuesAreRetainedUpToSixteenLevels() throws Exception {
        String inner =
                "{\"day\":\"1.2.2026\",\"at\":\"2026-01-02 03:04\",\"n\":\"-\",\"rate\":[0.10]}";
        String line = "{\"a\":".repeat(14) + inner + "}".repeat(14);

        assertThat(generate("json", line).run().rows()).containsExactly(line);
    }

    @Test
    void aPreviewReportsMalformedRows() throws Exception {
        Run head = file("csv", "n,town\n1,Aix\n2,Ulm,x\n3,Pau\n").preview("rows", Map.of());

        assertThat(head.rows()).hasSize(2 + 1);
        assertThat(head.warnings())
                .singleElement()
                .asString()
                .contains("RNK-SOURCE-009", "line 3 has 3 fields");
    }

    @Test
    void hiddenValuesStayHiddenUnderGeneratedNames() throws Exception {
        Map<String, List<String>> hide = Map.of("hide", List.of("mail"));

        assertThat(file("csv", "mail,38\nann,1\n").preview("rows", hide).rows().toString())
                .contains("column_1", "***")
                .doesNotContain("ann");
        assertThat(
                        file("csv", "mail,mail,town\nann,bob,Aix\n")
                                .preview("rows", hide)
                                .rows()
                                .toString())
                .contains("Aix")
                .doesNotContain("ann", "bob");
    }

    @Test
    void spacesAndApostrophesGroupDigitsAndPaddingIsReported() throws Exception {
        Outcome french = generate("csv", "n; sum\n1;2\u202f345,50\n");
        assertThat(french.run().rows()).containsExactly("{\"n\":1,\"sum\":2345.50}");
        assertThat(french.warnings()).singleElement().asString().contains("RNK-SOURCE-005");
        assertThat(generate("csv", "sum\n2'345.50\n").run().rows())
                .containsExactly("{\"sum\":2345.50}");
    }

    @Test
    void anEmptyFileIsReported() throws Exception {
        for (String format : List.of("csv", "json")) {
            Outcome outcome = generate(format, format.equals("csv") ? "" : "\n");
            assertThat(outcome.warnings()).singleElement().asString().contains("RNK-SOURCE-008");
            assertThat(outcome.run().warnings()).singleElement().asString().contains("is empty");
        }
    }

    @Test
    void valuesThatResembleNumbersRemainAsTheyAre() throws Exception {
        Outcome outcome =
                generate(
                        "csv",
                        """
                        lot,gates,rate,code
                        34E2,1,0.987654321098765432,A
                        55,"1,2",7654321.5,\s
                        6,3,1,B
                        """);

        assertThat(outcome.run().rows().get(0)).contains("\"34E2\"", "0.987654321098765432");
        assertThat(outcome.run().rows().get(1)).contains("\"1,2\"");
        assertThat(outcome.proposal().doubts()).anyMatch(it -> it.contains("'gates'"));
    }

    @Test
    void datesGetTheirPatternsOrARemark() throws Exception {
        String text = "a,b,c,d\n5/24/2026 8:15,2026/05/24,24 May 2026,24-May-26\n";
        Outcome outcome = generate("csv", text);
        assertThat(outcome.run().rows().getFirst())
                .contains("2026-05-24T08:15", "\"b\":\"2026-05-24\"", "\"c\":\"2026-05-24\"");
        assertThat(outcome.proposal().doubts())
                .anyMatch(it -> it.startsWith("Column 'd' has dates"));

        Proposal specified =
                file("csv", text).propose(Map.of("dates", List.of("d-MMM-yy"))).proposal();
        assertThat(specified.java()).contains("String c", "LocalDate d");
        assertThat(specified.options()).containsEntry("dates", List.of("d-MMM-yy"));
    }

    @Test
    void onlyTextWithoutValidMultibyteCharactersIsTakenForWindows1252() throws Exception {
        byte[] legacy = "town\nSète\n".getBytes(StandardCharsets.ISO_8859_1);
        GeneratedPipeline file = new GeneratedPipeline(folder, "csv", legacy);
        assertThat(file.run(file.propose(Map.of()).proposal()).rows())
                .containsExactly("{\"town\":\"Sète\"}");

        byte[] damaged = "town\nSÃ¨te\nSète\n".getBytes(StandardCharsets.ISO_8859_1);
        Proposed proposed = new GeneratedPipeline(folder, "csv", damaged).propose(Map.of());
        assertThat(proposed.proposal().options()).isEmpty();
        assertThat(proposed.warnings())
                .singleElement()
                .asString()
                .contains("line 3 has invalid UTF-8");
    }

    @Test
    void twoThousandColumnsRun() throws Exception {
        StringBuilder text = new StringBuilder();
        for (String prefix : List.of("c", "1", "2")) {
            text.append(
                    IntStream.range(0, 2_000)
                            .mapToObj(it -> prefix + it)
                            .collect(Collectors.joining(",", "", "\n")));
        }

        assertThat(generate("csv", text.toString()).run().rows())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("\"c1999\":21999}");
    }

    @Test
    void keysThatAreDataAreRetained() throws Exception {
        String line =
                "{\"rates\":{\"EUR\":1.0,\"TRY\":35.1,\"NEW\":null},"
                        + "\"money\":{\"AWG\":{\"name\":\"a\"},\"USD\":{\"name\":\"b\"}}}";
        assertThat(generate("json", line).run().rows()).containsExactly(line);

        assertThat(generate("json", "{\"o\":{\"TRY\":1,\"class\":\"a\"}}").run().rows())
                .containsExactly("{\"o\":{\"try\":1,\"class\":\"a\"}}");
    }
}
