package io.runink.authoring.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The characters of a YAML value, without the comments and blank lines after it.
 *
 * @param flow whether it is a collection in brackets or braces
 * @param children the items, or alternating keys and values; none for a scalar or an alias
 */
record YamlSpan(int start, int end, boolean flow, List<YamlSpan> children) {

    static YamlSpan of(String text) {
        // JSON may be indented with tabs, which YAML rejects. Spaces retain the positions.
        Parser parser =
                new ParserImpl(new StreamReader(text.replace('\t', ' ')), new LoaderOptions());
        while (parser.checkEvent(Event.ID.StreamStart)
                || parser.checkEvent(Event.ID.DocumentStart)) {
            parser.getEvent();
        }
        // The parser counts code points.
        int[] offsets =
                IntStream.rangeClosed(0, text.length())
                        .filter(it ->
                                it == text.length() || !Character.isLowSurrogate(text.charAt(it)))
                        .toArray();
        return read(parser, text, offsets);
    }

    private static YamlSpan read(Parser parser, String text, int[] offsets) {
        Event event = parser.getEvent();
        int start = offsets[event.getStartMark().getIndex()];
        if (!(event instanceof CollectionStartEvent collection)) {
            String scalar = text.substring(start, offsets[event.getEndMark().getIndex()]);
            return new YamlSpan(start, start + scalar.stripTrailing().length(), false, List.of());
        }
        List<YamlSpan> children = new ArrayList<>();
        while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
            children.add(read(parser, text, offsets));
        }
        int end = offsets[parser.getEvent().getEndMark().getIndex()];
        boolean flow = collection.isFlow();
        return new YamlSpan(start, flow ? end : children.getLast().end(), flow, children);
    }
}
