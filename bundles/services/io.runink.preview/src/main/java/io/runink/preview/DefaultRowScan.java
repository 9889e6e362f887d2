package io.runink.preview;

import io.runink.service.Caller;
import io.runink.service.preview.RowScan;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ResolvedDataset;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Scans a file with a generated pipeline. */
@Component(service = RowScan.class)
public final class DefaultRowScan implements RowScan {

    @SuppressWarnings("InlineFormatString") // Embedded Java source is easier to read as a constant.
    private static final String CONTRACTS =
            """
            import io.runink.api.Contract;
            import io.runink.api.Label;
            import io.runink.api.Step;
            import java.nio.charset.StandardCharsets;
            import java.security.*;
            import java.util.*;
            import java.util.regex.*;

            class Scan {
                // Possessive quantifiers need no stack, however long the value is.
                private static final String TEXT = "\\"((?:[^\\"\\\\\\\\]++|\\\\\\\\.)*+)\\"";
                private static final Pattern VALUE =
                        Pattern.compile(TEXT + ":(?:null|" + TEXT + ")");
                private static final Pattern TOKEN =
                        Pattern.compile(TEXT + "(\\\\s*:)?|[{}]|-?[0-9][0-9.]*");
                private static final Pattern ESCAPE =
                        Pattern.compile("\\\\\\\\(u[0-9A-Fa-f]{4}|.)");
                private static final Pattern IGNORED =
                        Pattern.compile("[\\\\p{javaWhitespace}\\\\p{Z}\\\\p{Cf}_-]");

                @Contract(id = "looked", version = "1.0.0")
                record Looked(String row) {}

                @Contract(id = "said", version = "1.0.0")
                @Label(name = "personal-data", value = "none")
                record Said(String row) {}

                @Step("Look")
                static List<Said> look(Looked looked) throws Exception {
                    Map<String, String> row = new LinkedHashMap<>();
                    List<String> nulls = new ArrayList<>();
                    Matcher values = VALUE.matcher(looked.row() == null ? "" : looked.row());
                    while (values.find()) {
                        if (values.group(2) != null) {
                            row.put(text(values.group(1)), text(values.group(2)).strip());
                        } else {
                            nulls.add(values.group(1));
                        }
                    }
                    boolean chosen = chosen(row);
                    List<Said> said = new ArrayList<>();
                    List<Map.Entry<String, String>> cells = new ArrayList<>(row.entrySet());
                    if (%b) {
                        row.forEach((column, value) -> addNested(List.of(column), value, cells));
                        nulls.forEach(it -> cells.add(Map.entry(text(it), "")));
                    }
                    for (Map.Entry<String, String> it : cells) {
                        String text = said(it.getKey(), it.getValue(), chosen);
                        if (text != null) {
                            said.add(new Said(text));
                        }
                    }
                    return said;
                }

                static void addNested(
                        List<String> outer, String json, List<Map.Entry<String, String>> cells) {
                    if (!json.startsWith("{") && !json.startsWith("[")) {
                        return;
                    }
                    List<String> paths = new ArrayList<>(outer);
                    for (Matcher token = TOKEN.matcher(json); token.find(); ) {
                        String quoted = token.group(1);
                        String value = quoted == null ? token.group() : text(quoted).strip();
                        boolean name = token.group(2) != null;
                        if ((name || token.group().equals("}")) && paths.size() > outer.size()) {
                            paths.removeLast();
                        }
                        // The keys of a map may be addresses.
                        if (value.length() > 1 && (!name || value.contains("@"))) {
                            paths.forEach(it -> cells.add(Map.entry(it, value)));
                            String anywhere = paths.getFirst() + "..";
                            for (String it : paths.subList(1, paths.size())) {
                                String member = it.substring(it.lastIndexOf('.') + 1);
                                cells.add(Map.entry(anywhere + member, value));
                            }
                            if (name) {
                                cells.add(Map.entry(anywhere + "@", value));
                            }
                            addNested(paths, value, cells);
                        }
                        if (name || token.group().equals("{")) {
                            paths.add(paths.getLast() + "." + value);
                            cells.add(Map.entry(paths.getLast(), ""));
                        }
                    }
                }

                static String text(String json) {
                    return ESCAPE.matcher(json)
                            .replaceAll(it -> Matcher.quoteReplacement(character(it.group())));
                }

                static String character(String escape) {
                    String code = escape.substring(1);
                    if (code.length() == 5) {
                        return String.valueOf((char) Integer.parseInt(code.substring(1), 16));
                    }
                    return "bfnrt".contains(code) ? escape.translateEscapes() : code;
                }

                static String fold(String column) {
                    return IGNORED.matcher(column).replaceAll("").toLowerCase(Locale.ROOT);
                }

                static boolean chosen(Map<String, String> row) throws Exception {
                    %s
                }

                static String said(String column, String value, boolean chosen) throws Exception {
                    %s
                }
            }
            """;

    private final Services services;

    @Activate
    public DefaultRowScan(@Reference Services services) {
        this.services = services;
    }

    @Override
    public Findings scan(Caller caller, Scan scan) {
        ServiceContext context = new ServiceContext(services, caller.at(scan.workspace()));
        // One more row shows whether the dataset exceeds the maximum.
        long rows = scan.rows() == Long.MAX_VALUE ? scan.rows() : scan.rows() + 1;
        Map<String, List<String>> arguments =
                AdHocPipeline.arguments(scan.options(), "rows", rows, List.of());
        ResolvedDataset dataset = ResolvedDataset.of(scan.uri(), scan.options(), context);
        AdHocPipeline.Result result =
                new AdHocPipeline(context, scan.herd(), scan.options().keySet())
                        .call(
                                new AdHocPipeline.Input(dataset, arguments),
                                "Look",
                                CONTRACTS.formatted(scan.nested(), scan.chosen(), scan.code()),
                                scan.arguments());
        return new Findings(result.rows(), result.report().rows().read() <= scan.rows());
    }
}
