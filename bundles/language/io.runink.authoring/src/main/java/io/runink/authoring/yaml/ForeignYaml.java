package io.runink.authoring.yaml;

import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses the files of other tools, which accept more than {@link YamlParser} does. */
public final class ForeignYaml {

    /** Aliases share their value, but merge keys copy it. */
    private static final int ALIASES_MAX = 1_000;

    private ForeignYaml() {}

    /** See {@link io.runink.api.scenario.ScenarioReader#yaml}. */
    public static Map<?, ?> parse(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(ALIASES_MAX);
        SafeConstructor values =
                new SafeConstructor(options) {
                    @Override
                    protected void processDuplicateKeys(MappingNode node, boolean strings) {
                        // Hashing a key of nested aliases would take exponential time.
                        if (!node.getValue().stream()
                                .allMatch(it -> it.getKeyNode() instanceof ScalarNode)) {
                            throw new YAMLException("a key is not a scalar");
                        }
                    }
                };
        Object document;
        try {
            ParserImpl parser = new ParserImpl(new StreamReader(text), options);
            values.setComposer(new Composer(parser, new Resolver(), options));
            document = values.getSingleData(Object.class);
        } catch (YAMLException | IllegalArgumentException | ClassCastException e) {
            // The cause quotes the line, which may contain a password.
            Mark at = e instanceof MarkedYAMLException marked ? marked.getProblemMark() : null;
            throw new IllegalArgumentException(
                    "is not valid YAML" + (at == null ? "" : " in line " + (at.getLine() + 1)));
        }
        return switch (document) {
            case null -> Map.of();
            case Map<?, ?> mapping -> mapping;
            default -> throw new IllegalArgumentException("is not a YAML mapping");
        };
    }
}
