package io.runink.authoring.odcs;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlParser;
import java.util.List;
import java.util.Locale;

/** Reads and validates Open Data Contract Standard (ODCS) documents. */
public final class OdcsDocument {

    private static final List<String> ENDINGS = List.of(".yaml", ".yml", ".json");

    private OdcsDocument() {}

    /**
     * Returns whether the file name denotes an ODCS document. All other files are treated as Java.
     */
    public static boolean named(String file) {
        String lower = file.toLowerCase(Locale.ROOT);
        return ENDINGS.stream().anyMatch(lower::endsWith);
    }

    /**
     * Reads a document and validates it against the standard. Version 2.2 is upgraded to 3.1. Other
     * versions are returned unchanged, with all keys, including unknown ones, in their original
     * order.
     */
    public static Outcome<Mapping> read(String file, String text) {
        return switch (YamlParser.parse(file, text, FormatError.SYNTAX)) {
            case Outcome.Refused<YamlNode> refused -> Outcome.refused(refused.problems());
            case Outcome.Done<YamlNode> done -> checked(done.value());
        };
    }

    private static Outcome<Mapping> checked(YamlNode node) {
        OdcsDiagnostics diagnostics = new OdcsDiagnostics();
        if (!(node instanceof Mapping mapping)) {
            return Outcome.refused(
                    FormatError.SYNTAX.at(
                            node.place(),
                            "the document is not a mapping, expected a contract",
                            "start it with 'apiVersion: v3.1.0'"));
        }
        Mapping contract = OdcsV2Upgrade.is(mapping) ? OdcsV2Upgrade.upgraded(mapping) : mapping;
        new OdcsValidator(diagnostics).check("contract", contract, OdcsShapes.CONTRACT);
        ExtensionProperties.check(contract, diagnostics);
        List<Problem> errors = diagnostics.errors();
        return errors.isEmpty()
                ? new Outcome.Done<>(contract, diagnostics.warnings())
                : Outcome.refused(errors);
    }
}
