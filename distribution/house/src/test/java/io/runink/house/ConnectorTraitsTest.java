package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.header.Attrs;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.Schemes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The core asks for the traits of connectors, and only one frozen table has their names. */
final class ConnectorTraitsTest {

    /** These schemes are also ordinary words, so they count only as the start of a URI. */
    private static final Set<String> WORDS = Set.of("command", "csv", "json", "python", "wait");

    /** The classes in which a scheme's spelling means something else. */
    private static final Map<String, String> HOMONYMS =
            Map.ofEntries(
                    Map.entry("OdcsShapes", "the server types of the ODCS standard"),
                    Map.entry("HttpServer", "the console's own address"),
                    Map.entry("HttpOptions", "the console's own address"),
                    Map.entry("ObjectOptions", "the HTTP endpoint of a store"),
                    Map.entry("StandardFormat", "the pattern of URLs in data"),
                    Map.entry("RunLinks", "links to the console"),
                    Map.entry("SignInPages", "addresses of identity providers"),
                    Map.entry("SignInSettings", "the console's own address"),
                    Map.entry("PackageSources", "addresses of package indexes"),
                    Map.entry("S3Plugin", "the Barn loads this jar before any plugin is started"));

    /** The scripts in which a scheme's spelling means something else. */
    private static final Map<String, String> SCRIPT_HOMONYMS =
            Map.of(
                    "manual/links.ts", "links in the manual",
                    "execution/lines.ts", "the link to an engine's own console");

    /** Matches whole lines of comments, so that no URI is taken for the start of one. */
    private static final Pattern SCRIPT_COMMENT =
            Pattern.compile("(?m)^[ \\t]*(//|/\\*|\\* |# ).*");

    private static final Pattern LITERAL =
            Pattern.compile(
                    "(?s)\"\"\".*?\"\"\"|//[^\n]*|/\\*.*?\\*/|'(?:[^'\\\\]|\\\\.)+'"
                            + "|\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** Matches a scheme alone, at the start of a URI, in a pattern, or as a plugin's name. */
    private static Pattern names(Set<String> schemes) {
        String all = String.join("|", schemes);
        String rare =
                schemes.stream().filter(it -> !WORDS.contains(it)).collect(Collectors.joining("|"));
        return Pattern.compile(
                "^(%2$s)$|^\\^?(%1$s):(//)?$|[(|](%2$s)[|)].*:|io\\.runink\\.connector\\.\\w+"
                        .formatted(all, rare));
    }

    private static List<String> names(String source, Pattern names) {
        return LITERAL.matcher(source)
                .results()
                .map(it -> it.group(1))
                // Messages and help pages may give examples.
                .filter(it -> it != null && !it.contains(" ") && names.matcher(it).find())
                .toList();
    }

    @Test
    void onlyTheFrozenTableNamesConnectors() throws Exception {
        Pattern names = names(ConnectorsTest.connectors().keySet());
        Map<String, List<String>> found = new TreeMap<>();
        for (Path source : core(House.sources())) {
            String name = String.valueOf(source.getFileName()).replace(".java", "");
            List<String> literals = names(Files.readString(source), names);
            if (!literals.isEmpty()) {
                found.put(name, literals);
            }
        }

        assertThat(found).containsKeys("ReleasedSchemes");
        assertThat(found.keySet()).as("remove it from HOMONYMS").containsAll(HOMONYMS.keySet());
        found.remove("ReleasedSchemes");
        found.keySet().removeAll(HOMONYMS.keySet());
        assertThat(found).as("ask Schemes for a trait instead").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scheme.equals(\"kafka\")",
                "uri.startsWith(\"s3://\")",
                "uri.startsWith(\"csv:\")",
                "uri.matches(\"(postgres|mysql)://.*\")",
                "plugin.equals(\"io.runink.connector.sqlite\")"
            })
    void eachWayToNameAConnectorIsDetected(String code) {
        assertThat(names(code, names(ReleasedSchemes.all()))).hasSize(1);
    }

    private static List<Path> core(List<Path> files) {
        List<Path> plugins =
                Stream.of("connectors", "contract-plugins", "distribution", "examples", ".mvn")
                        .map(House.checkout()::resolve)
                        .toList();
        return files.stream().filter(it -> plugins.stream().noneMatch(it::startsWith)).toList();
    }

    /**
     * Finds schemes in a script. Regular expressions and keys need no quotes there, so a rare name
     * counts wherever it occurs.
     */
    private static List<String> namesInScript(String source, Set<String> schemes) {
        String rare =
                schemes.stream().filter(it -> !WORDS.contains(it)).collect(Collectors.joining("|"));
        return Pattern.compile(
                        "\\b(%s)\\b|[\"'`^(|!](%s):(?! )".formatted(rare, String.join("|", WORDS)))
                .matcher(SCRIPT_COMMENT.matcher(source).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void theConsoleAndOtherScriptsNameNoConnectorsAndBuildNoPatterns() throws Exception {
        Set<String> schemes = ConnectorsTest.connectors().keySet();
        Pattern script =
                Pattern.compile(".*/src/main/(console/src/.*(?<!\\.d)\\.tsx?|.*\\.(py|sh))");
        Map<String, List<String>> found = new TreeMap<>();
        Set<String> builders = new TreeSet<>();
        for (Path file : core(House.files())) {
            String path = House.checkout().relativize(file).toString();
            if (script.matcher(path).matches()) {
                String source = Files.readString(file);
                String name = path.replaceFirst(".*/console/src/", "");
                found.put(name, namesInScript(source, schemes));
                if (source.contains("RegExp(")) {
                    builders.add(name);
                }
            }
        }

        assertThat(found).containsKeys("repair.ts", "screens/run.tsx");
        found.values().removeIf(List::isEmpty);
        assertThat(found)
                .as("let the server send the fact instead")
                .containsOnlyKeys(SCRIPT_HOMONYMS.keySet());
        // One finds control characters, and the other searches the output of a run.
        assertThat(builders)
                .as("let the server match patterns, with Glob")
                .containsExactly("execution/lines.ts", "text.ts");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/^(?:postgres|acme):/.test(uri)",
                "/^(?!file:|s3:).*/.exec(uri)",
                "uri.startsWith(`csv://${path}`)",
                "['kafka'].includes(scheme)",
                "const TABLES = { mysql: true };",
                "link('acme://h') && uri.startsWith('json:')"
            })
    void eachWayToNameAConnectorInAScriptIsDetected(String code) {
        assertThat(namesInScript(code, ReleasedSchemes.all())).hasSize(1);
    }

    @Test
    void theCoreAvoidsTheMethodsThatKnowOnlyReleasedSchemes() {
        Set<String> calls = new TreeSet<>();
        for (JavaClass type : House.all()) {
            for (JavaCodeUnitAccess<?> call : type.getCodeUnitAccessesFromSelf()) {
                if (call.getTargetOwner().getName().startsWith("io.runink.api.")
                        && call.getTarget()
                                .resolveMember()
                                .filter(ConnectorTraitsTest::releasedOnly)
                                .isPresent()) {
                    calls.add(call.getDescription());
                }
            }
        }

        assertThat(calls).as("pass Plugins.schemes() or Dag.schemes()").isEmpty();
    }

    private static boolean releasedOnly(JavaCodeUnit method) {
        List<String> withSchemes = new ArrayList<>(parameters(method));
        withSchemes.add(Schemes.class.getName());
        return Set.of("namesFiles", "namesLakeTable").contains(method.getName())
                || method.getOwner().getCodeUnits().stream()
                        .filter(it -> it.getName().equals(method.getName()))
                        .anyMatch(it -> parameters(it).equals(withSchemes));
    }

    private static List<String> parameters(JavaCodeUnit method) {
        return method.getRawParameterTypes().stream().map(JavaClass::getName).toList();
    }

    @Test
    void releasedConnectorsDeclareWhatTheFrozenTableSays() throws Exception {
        Map<String, Attrs> connectors = ConnectorsTest.connectors();

        // The agent itself implements the task that waits.
        assertThat(ReleasedSchemes.all())
                .hasSize(25)
                .filteredOn(it -> !it.equals(ReleasedSchemes.WAIT))
                .allSatisfy(it ->
                        assertThat(declared(Objects.requireNonNull(connectors.get(it))))
                                .isEqualTo(Schemes.RELEASED.of(it)));
    }

    static DatasetTraits declared(Attrs connector) {
        List<String> entries = new ArrayList<>();
        Map.of("kind", "kind", "unquotedNames", "names", "traits", "trait")
                .forEach((attribute, key) ->
                        values(connector, attribute)
                                .map(it -> it.toLowerCase(Locale.ROOT).replace('_', '-'))
                                .forEach(it -> entries.add(key + "=" + it)));
        Map.of("defaultSchema", "schema", "catalogOptions", "catalog", "journals", "journal")
                .forEach((attribute, key) ->
                        values(connector, attribute).forEach(it -> entries.add(key + "=" + it)));
        return DatasetTraits.parse(String.join(" ", entries));
    }

    private static Stream<String> values(Attrs connector, String attribute) {
        return Stream.of(Objects.requireNonNullElse(connector.get(attribute), "").split(",", -1));
    }
}
