package io.runink.authoring.odcs.record;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.authoring.odcs.OdcsDocument;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewords compiler and linter messages in ODCS terms, because the originals mention annotations
 * that the document's author never wrote.
 */
public final class OdcsMessageTranslator {

    private static final Pattern ANNOTATION = Pattern.compile("'@[A-Za-z]+'");

    /** ODCS remedies by error code, for errors whose usual remedy is specific to Java. */
    private static final Map<String, String> REMEDIES =
            Map.ofEntries(
                    Map.entry(
                            "RNK-CONTRACT-009", "set the ID with the custom property 'runink.id'"),
                    Map.entry(
                            "RNK-CONTRACT-010",
                            "use three numbers, such as 1.0.0, or set 'runink.version'"),
                    Map.entry(
                            "RNK-CONTRACT-011",
                            "set the custom property 'runink.id' on one of them"),
                    Map.entry("RNK-CONTRACT-012", "rename the property"),
                    Map.entry("RNK-CONTRACT-013", "rename one of the properties"),
                    Map.entry("RNK-CONTRACT-018", "remove it, or change the 'logicalType'"),
                    Map.entry("RNK-CONTRACT-020", "correct 'runink.mask' or 'required'"),
                    Map.entry(
                            "RNK-CONTRACT-021",
                            "refer to a schema object, and pass its file as well"),
                    Map.entry("RNK-CONTRACT-029", "specify one of its rules, such as 'required'"),
                    Map.entry(
                            "RNK-CONTRACT-101",
                            "mask it with 'runink.mask', or confirm that every sink may receive"
                                    + " it"),
                    Map.entry(
                            "RNK-CONTRACT-102",
                            "use an exact 'physicalType', such as decimal(18,2)"),
                    Map.entry("RNK-CONTRACT-103", "add 'required: true' if every row has a value"),
                    Map.entry("RNK-CONTRACT-105", "remove it from one of the lists"),
                    Map.entry("RNK-CONTRACT-106", "add 'maxLength' if there is a limit"),
                    Map.entry("RNK-CONTRACT-107", "specify the 'team' that owns it"),
                    Map.entry("RNK-CONTRACT-108", "mark it with 'primaryKey' or 'unique'"));

    private final Map<Location, String> terms;

    /**
     * Creates a translator for a set of documents.
     *
     * @param terms the document's term for each location that produced an annotation
     */
    OdcsMessageTranslator(Map<Location, String> terms) {
        this.terms = Map.copyOf(terms);
    }

    /** Returns the problem in the terms of its file's format. */
    public Problem reworded(Problem problem) {
        Location place = problem.place();
        if (place == null || !OdcsDocument.named(place.file())) {
            return problem;
        }
        String term = terms.get(place);
        String message =
                term == null
                        ? problem.message()
                        : ANNOTATION
                                .matcher(problem.message())
                                .replaceAll(Matcher.quoteReplacement("'" + term + "'"));
        return with(problem, message);
    }

    /** Replaces only the remedy, for problems whose message does not mention annotations. */
    public static Problem remedied(Problem problem) {
        Location place = problem.place();
        return place == null || !OdcsDocument.named(place.file())
                ? problem
                : with(problem, problem.message());
    }

    private static Problem with(Problem problem, String message) {
        AnnotationTerms terms = new AnnotationTerms(false, true);
        return new Problem(
                problem.code(),
                problem.type(),
                problem.exit(),
                problem.place(),
                terms.translate(message),
                REMEDIES.getOrDefault(problem.code(), terms.translate(problem.remedy())));
    }
}
