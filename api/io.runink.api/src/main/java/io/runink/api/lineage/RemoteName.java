package io.runink.api.lineage;

import io.runink.api.dag.RemoteUri;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.NameCase;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.Schemes;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a dataset in an external system, under the rules of its connector. A rule that is not
 * declared makes more names possibly equal, and none certainly equal.
 */
record RemoteName(RemoteUri uri, DatasetTraits traits) {

    /** The schema that follows a database. */
    private static final Pattern SCHEMA = Pattern.compile("/[^/.]*\\.");

    /** The part before the last one, which may be a schema in a system of unknown rules. */
    private static final Pattern QUALIFIER = Pattern.compile("[^/.]+[/.](?=[^/.]+/?$)");

    /** Double quotes, backticks, and brackets around a whole part of a name. */
    private static final Pattern QUOTES = Pattern.compile("[\"`]|(?<![^/.])\\[|](?![^/.])");

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    static Optional<RemoteName> parse(String uri, Schemes schemes) {
        return RemoteUri.parse(uri).map(it -> new RemoteName(it, schemes.of(it.scheme())));
    }

    /** Returns whether several spellings are certainly the same table. */
    boolean hasSpellings() {
        return !ReleasedSchemes.normalizes(uri.scheme())
                && (quoted() || traits.namesDefaultSchema() || path());
    }

    /** Returns a name that is equal only for certain spellings of the same dataset. */
    String exact() {
        String name = uri.name();
        if (!hasSpellings()) {
            return name;
        }
        name = path() ? name.replaceFirst("/$", "") : name;
        // A name with quotes keeps its case, so two spellings of it are at most possibly equal.
        if (!name.contains("\"")) {
            name =
                    switch (traits.unquotedNames()) {
                        case UPPER_CASE -> name.toUpperCase(Locale.ROOT);
                        case LOWER_CASE -> name.toLowerCase(Locale.ROOT);
                        case UNKNOWN, EXACT, AS_WRITTEN -> name;
                    };
        }
        return withoutSchema(quoted() ? name.replace("\"", "") : name, traits.defaultSchema());
    }

    /** Returns the {@link #exact} name with its default schema, if it has omitted one. */
    Optional<String> qualified() {
        String name = exact();
        return Optional.of(withSchema(name, traits.defaultSchema())).filter(it -> !it.equals(name));
    }

    /** Returns whether the name omits a schema that depends on the login. */
    boolean inSchemaOfLogin() {
        return traits.defaultSchema().equals(DatasetTraits.SCHEMA_OF_LOGIN)
                && !SCHEMA.matcher(uri.name()).find();
    }

    /** Returns whether this name and another one of the same server may share data. */
    boolean mayOverlap(RemoteName other, BiPredicate<String, String> intersect) {
        if (ReleasedSchemes.normalizes(uri.scheme()) && uri.scheme().equals(other.uri.scheme())) {
            return intersect.test(uri.name(), other.uri.name());
        }
        String one = loose(other);
        String two = other.loose(this);
        if (intersect.test(one, two)) {
            return true;
        }
        if ((guessesSchema() || other.guessesSchema())
                && (intersect.test(unqualified(one), two)
                        || intersect.test(one, unqualified(two)))) {
            return true;
        }
        // Brackets can also be a wildcard, and a wildcard can stand for the default schema.
        String both = uri.name() + other.uri.name();
        return (both.contains("[") && intersect.test(uri.name(), other.uri.name()))
                || (WILDCARD.matcher(both).find()
                        && intersect.test(qualified(one), other.qualified(two)));
    }

    /**
     * Returns a name that is equal for all possible spellings. Case depends on the server's
     * settings, and the schema counts only if that of the other name is known.
     */
    private String loose(RemoteName other) {
        String name = exact();
        if (caseless() || other.caseless()) {
            name = QUOTES.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
            name = withoutSchema(name, traits.defaultSchema().toLowerCase(Locale.ROOT));
        }
        return other.inSchemaOfLogin() ? SCHEMA.matcher(name).replaceFirst("/") : name;
    }

    private static String unqualified(String name) {
        return QUALIFIER.matcher(name).replaceFirst("");
    }

    private String qualified(String loose) {
        return withSchema(loose, traits.defaultSchema().toLowerCase(Locale.ROOT));
    }

    private boolean caseless() {
        return traits.unquotedNames() != NameCase.EXACT;
    }

    private boolean guessesSchema() {
        return traits.defaultSchema().isEmpty()
                && (traits.is(DatasetKind.UNKNOWN)
                        || traits.is(DatasetKind.TABLE)
                        || (traits.is(DatasetKind.VERSIONED_TABLE) && !path()));
    }

    private String withoutSchema(String name, String schema) {
        return traits.namesDefaultSchema() ? name.replace("/" + schema + ".", "/") : name;
    }

    private String withSchema(String name, String schema) {
        return traits.namesDefaultSchema() && name.matches("[^/]+/[^.]+")
                ? name.replaceFirst("/", Matcher.quoteReplacement("/" + schema + "."))
                : name;
    }

    private boolean quoted() {
        return traits.unquotedNames() != NameCase.UNKNOWN
                && traits.unquotedNames() != NameCase.EXACT;
    }

    private boolean path() {
        return traits.has(ConnectorTrait.PATH_NAMES);
    }
}
