package io.runink.api.lineage;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.ReleasedSchemes.LineageName;
import io.runink.api.scheme.Schemes;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A dataset name that follows the OpenLineage naming conventions, as catalogs do.
 *
 * @param namespace {@code file} for local files, {@code s3://bucket}, {@code scheme://} for
 *     programs, or {@code scheme://host:port} for other external systems
 * @param name an absolute file path, an object key, or {@code database.schema.table}
 */
public record DatasetName(String namespace, String name) {

    private static final String FILE = "file";

    /** The rejected rows of an audit, in a directory of the home that is named by a UUID. */
    private static final Pattern AUDIT =
            Pattern.compile("/audit/[0-9a-f-]{36}/rejections\\.jsonl$");

    public DatasetName {
        Objects.requireNonNull(namespace, "namespace is null");
        Objects.requireNonNull(name, "name is null");
    }

    /** Returns the name for an absolute source or sink URI; empty if the sink discards its rows. */
    public static Optional<DatasetName> of(String uri) {
        return RemoteUri.parse(uri)
                .map(DatasetName::of)
                .or(() ->
                        DatasetUri.parse(uri)
                                .filter(parsed -> !parsed.discards())
                                .map(DatasetName::of));
    }

    /**
     * Returns whether a URI or a path is a substitute for a dataset: it discards rows, or it is a
     * temporary file of an internal run. No record, lineage or report lists such a location.
     */
    public static boolean standIn(String location) {
        return location.equals(DatasetUri.DISCARD.toString())
                || DatasetUri.parse(location).filter(DatasetUri::discards).isPresent()
                || InternalPurpose.scratch(location)
                || AUDIT.matcher(location).find();
    }

    private static DatasetName of(DatasetUri uri) {
        return uri.program()
                ? new DatasetName(uri.scheme() + "://", uri.path().toString())
                : of(uri.path());
    }

    private static DatasetName of(RemoteUri uri) {
        LineageName form = ReleasedSchemes.lineageName(uri.scheme());
        if (form == LineageName.BUCKET) {
            String[] bucketAndKey = uri.name().split("/", 2);
            return new DatasetName(
                    uri.scheme() + "://" + bucketAndKey[0],
                    bucketAndKey.length > 1 ? bucketAndKey[1] : "");
        }
        return new DatasetName(
                uri.scheme() + "://" + uri.endpoint(),
                form == LineageName.PATH ? uri.name() : uri.name().replace('/', '.'));
    }

    /**
     * Returns the name of a file or directory.
     *
     * @param path an absolute path
     */
    public static DatasetName of(Path path) {
        return new DatasetName(FILE, path.toString());
    }

    /** Returns whether the dataset is on a local file system. */
    public boolean local() {
        return namespace.equals(FILE);
    }

    /** Like {@link #type(Schemes)}, for the released schemes. */
    public String type() {
        return type(Schemes.RELEASED);
    }

    /** Returns the OpenLineage dataset type. */
    public String type(Schemes schemes) {
        DatasetTraits traits = schemes.of(namespace);
        if (local()
                || (traits.is(DatasetKind.FILES)
                        && !ReleasedSchemes.filesTypedAsTables(Schemes.scheme(namespace)))) {
            return "FILE";
        }
        return traits.is(DatasetKind.TOPIC) ? "TOPIC" : "TABLE";
    }

    /** Returns the namespace and name as one URI: {@code file:///data/a.csv}. */
    public String uri() {
        try {
            if (namespace.endsWith("://")) {
                return namespace + name;
            }
            return local() ? new URI(FILE, "", name, null).toString() : namespace + "/" + name;
        } catch (URISyntaxException e) {
            throw new IllegalStateException("not a path: " + name, e);
        }
    }

    /**
     * Removes the default schema {@code public} from the name of a table.
     *
     * @param separator what follows the database: a slash in a URI, a dot in lineage
     */
    public static String withoutDefaultSchema(String table, char separator) {
        return table.replace(separator + "public.", String.valueOf(separator));
    }

    /** Like {@link #qualified(Schemes)}, for the released schemes. */
    public DatasetName qualified() {
        return qualified(Schemes.RELEASED);
    }

    /** Adds the default schema, if the name of a table omits it. */
    public DatasetName qualified(Schemes schemes) {
        int dot = name.indexOf('.');
        String schema = dot > 0 && dot == name.lastIndexOf('.') ? optionalSchema(schemes) : "";
        return schema.isEmpty() ? this : new DatasetName(namespace, name.replace(".", schema));
    }

    /** Returns the default schema between dots; empty if names cannot omit one. */
    private String optionalSchema(Schemes schemes) {
        if (local() || ReleasedSchemes.normalizes(Schemes.scheme(namespace))) {
            return "";
        }
        DatasetTraits traits = schemes.of(namespace);
        return traits.namesDefaultSchema() ? "." + traits.defaultSchema() + "." : "";
    }

    /** Like {@link #isAlias(DatasetName, Schemes)}, for the released schemes. */
    public boolean isAlias(DatasetName other) {
        return isAlias(other, Schemes.RELEASED);
    }

    /** Returns whether another name differs only by stating or omitting the default schema. */
    public boolean isAlias(DatasetName other, Schemes schemes) {
        // The lengths and the names of the tables exclude most pairs cheaply.
        int dot = name.lastIndexOf('.');
        int length = name.length() - dot;
        return dot > 0
                && name.length() != other.name.length()
                && name.regionMatches(dot, other.name, other.name.length() - length, length)
                && qualified(schemes).equals(other.qualified(schemes));
    }

    /** Like {@link #aliases(Schemes)}, for the released schemes. */
    public List<DatasetName> aliases() {
        return aliases(Schemes.RELEASED);
    }

    /** Returns the other names of this dataset. */
    public List<DatasetName> aliases(Schemes schemes) {
        String schema = optionalSchema(schemes);
        if (schema.isEmpty()) {
            return List.of();
        }
        return Stream.of(qualified(schemes), new DatasetName(namespace, name.replace(schema, ".")))
                .filter(it -> isAlias(it, schemes))
                .toList();
    }
}
