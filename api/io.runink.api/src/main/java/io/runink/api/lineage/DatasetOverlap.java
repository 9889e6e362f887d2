package io.runink.api.lineage;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.files.FileSelection;
import io.runink.api.files.Glob;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.Schemes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the absolute URIs of datasets, which may be directories or patterns. The methods without
 * a {@link Schemes} argument know only the released schemes, so the core does not use them.
 */
public final class DatasetOverlap {

    private DatasetOverlap() {}

    /** Returns whether two URIs may share data. It may list directories to resolve links. */
    public static boolean exists(String one, String other, Schemes schemes) {
        Optional<RemoteName> first = RemoteName.parse(one, schemes);
        Optional<RemoteName> second = RemoteName.parse(other, schemes);
        if (first.isPresent() && second.isPresent()) {
            String server = first.get().uri().endpoint();
            return server.equals(second.get().uri().endpoint())
                    && first.get()
                            .mayOverlap(
                                    second.get(),
                                    (a, b) -> intersect(onServer(server, a), onServer(server, b)));
        }
        Path path = DatasetUri.parse(one).map(DatasetUri::path).orElse(null);
        Path another = DatasetUri.parse(other).map(DatasetUri::path).orElse(null);
        if (first.isPresent() || second.isPresent() || path == null || another == null) {
            return false;
        }
        return intersect(path, another) || !Collections.disjoint(files(path), files(another));
    }

    /**
     * Like {@link #exists}, but any name in a store of files may also be a directory, as Spark's
     * {@code people.parquet} is. Use it only where true is the safe result, as for labels and
     * masks.
     */
    public static boolean possible(String one, String other, Schemes schemes) {
        return exists(one, other, schemes)
                || (mayBeDirectory(one, other, schemes) && exists(asDirectory(one), other, schemes))
                || (mayBeDirectory(other, one, schemes)
                        && exists(one, asDirectory(other), schemes));
    }

    /** A local path loses a final slash. In a remote name, a star could also match tables. */
    private static String asDirectory(String uri) {
        return uri + (local(uri).isPresent() ? "/*" : "/");
    }

    private static boolean mayBeDirectory(String uri, String other, Schemes schemes) {
        DatasetTraits traits = schemes.of(uri);
        if (!(traits.is(DatasetKind.FILES) || traits.is(DatasetKind.UNKNOWN))
                || uri.endsWith("/")
                || uri.endsWith("*")
                || local(uri).filter(it -> !DatasetFiles.pattern(it)).isPresent()
                || otherFormats(uri, other)) {
            return false;
        }
        // A star is usually a pattern of files. It may stand for a parameter, however, so it counts
        // as a directory that the other URI names.
        return uri.indexOf('*', uri.lastIndexOf('/')) < 0
                || other.lastIndexOf('*', other.lastIndexOf('/')) < 0;
    }

    /** A directory such as {@code people.csv} has no files of another format. */
    private static boolean otherFormats(String one, String other) {
        return Stream.of(one, other)
                        .map(it -> it.substring(it.lastIndexOf('.') + 1))
                        .flatMap(it -> Stream.ofNullable(ReleasedSchemes.BY_EXTENSION.get(it)))
                        .distinct()
                        .count()
                == 2;
    }

    /** Returns whether two URIs may be one table or object, or have a file in common now. */
    public static boolean shareRows(String one, String other, Schemes schemes) {
        boolean files = local(one).isPresent() && local(other).isPresent();
        return one.equals(other)
                || (files
                        ? !Collections.disjoint(files(one), files(other))
                        : possible(one, other, schemes));
    }

    /**
     * Returns a test like {@link #exists} for comparing one URI with many. It lists none of the
     * others, so it does not follow their links.
     */
    public static Predicate<String> byName(String uri, Schemes schemes) {
        Path path = local(uri).orElse(null);
        if (path == null) {
            return it -> exists(uri, it, schemes);
        }
        Set<Path> names = new HashSet<>(files(path));
        DatasetFiles.of(path).forEach(names::remove);
        names.add(path);
        return other ->
                local(other)
                        .filter(it -> names.stream().anyMatch(own -> intersect(own, it)))
                        .isPresent();
    }

    /**
     * Returns whether a write may change a dataset, or anything below it at any depth. Unlike
     * {@link #exists}, it accesses no file, so it does not follow links.
     */
    public static boolean reaches(String written, String dataset, Schemes schemes) {
        String part = place(written, schemes);
        String whole = place(dataset, schemes);
        if ((part + "/").startsWith(whole + "/")) {
            return true;
        }
        if (local(written).isEmpty() || local(dataset).isEmpty()) {
            // Without a pattern, an uncertain spelling is usually another table.
            return (part.contains("*") || whole.contains("?"))
                    && sameServer(written, dataset)
                    && exists(written, dataset, schemes);
        }
        return (part.contains("*") && new Glob(part).matches(whole))
                || (whole.contains("?")
                        && (new Glob(whole).matches(part)
                                || new Glob(whole + "/**").matches(part)));
    }

    /** Several schemes can reach one server, and the format of a local file does not matter. */
    private static String place(String uri, Schemes schemes) {
        return identity(uri, schemes).replaceAll("^[^/]*://|/+$", "");
    }

    /** Returns a string that is equal for the certain spellings of a table. */
    public static String identity(String uri, Schemes schemes) {
        return RemoteName.parse(uri, schemes)
                .map(it -> it.uri().endpoint() + "/" + it.exact())
                .orElse(uri);
    }

    /**
     * Returns the common ways to write a dataset's URI. The last is equal for all certain spellings
     * of a table.
     */
    public static List<String> spellings(String uri, Schemes schemes) {
        RemoteName table = RemoteName.parse(uri, schemes).orElse(null);
        if (table == null || !table.hasSpellings()) {
            return List.of(uri);
        }
        String server = table.uri().scheme() + "://" + table.uri().endpoint() + "/";
        return table.qualified()
                .map(it -> List.of(uri, server + it, server + table.exact()))
                .orElse(List.of(uri, server + table.exact()));
    }

    /**
     * Returns whether a dataset certainly has all rows of another. Unlike {@link #exists}, this is
     * sufficient for deleting rows.
     */
    public static boolean contains(String whole, String part, Schemes schemes) {
        if (sameServer(whole, part)) {
            Path all = Path.of("/", identity(whole, schemes));
            Path some = Path.of("/", identity(part, schemes));
            boolean object =
                    schemes.of(whole).is(DatasetKind.FILES)
                            && !part.endsWith("/")
                            && isFile(some)
                            && !DatasetFiles.pattern(some);
            // Paths have no final slash, but a file is not the directory of the same name.
            if (all.equals(some)) {
                return whole.endsWith("/") == part.endsWith("/") || exists(whole, part, schemes);
            }
            // Question marks stand for the digits of a partition.
            return (object || whole.contains("?")) && DatasetFiles.means(all, some);
        }
        if (local(whole).isEmpty()) {
            return whole.equals(part);
        }
        Set<Path> files = files(part);
        if (files.isEmpty()) {
            // The input of an earlier run may have been archived.
            return whole.equals(part)
                    || local(whole)
                            .flatMap(all ->
                                    local(part)
                                            .filter(it ->
                                                    isFile(it) && DatasetFiles.means(all, it)))
                            .isPresent();
        }
        return files(whole).containsAll(files);
    }

    /**
     * Returns a test for the files of a local dataset, which lists its directory only once. Files
     * match by name, because another node may have them, and through symbolic links.
     */
    public static Predicate<Path> matcher(String uri) {
        Path path = local(uri).orElse(null);
        if (path == null) {
            return _ -> false;
        }
        Set<Path> files = files(path);
        List<Path> forms = forms(path);
        return it -> forms.stream().anyMatch(form -> match(form, it)) || files.contains(real(it));
    }

    /** Returns a URI for all rows of a node. Only a partitioned sink includes subdirectories. */
    public static String extent(Node node, String uri, Schemes schemes) {
        DatasetTraits traits = schemes.of(uri);
        boolean files =
                RemoteUri.parse(uri).isEmpty()
                        || traits.is(DatasetKind.FILES)
                        || (traits.is(DatasetKind.UNKNOWN) && DatasetUri.folder(uri));
        return files && node instanceof Node.Sink sink && sink.options().containsKey("partition")
                ? uri.replaceFirst("/?$", "/**")
                : uri;
    }

    /**
     * Returns the options of a node that can make one URI name different tables; empty if there are
     * none.
     */
    public static String catalog(Node node, String uri, Schemes schemes) {
        Map<String, List<String>> options =
                switch (node) {
                    case Node.Source it -> it.options();
                    case Node.Sink it -> it.options();
                    case Node.Step _, Node.Dlq _ -> Map.of();
                };
        Stream<String> keys =
                Stream.concat(
                        schemes.of(uri).catalogOptions().stream(),
                        RemoteName.parse(uri, schemes)
                                .filter(RemoteName::inSchemaOfLogin)
                                .map(_ -> "user")
                                .stream());
        return keys.flatMap(it -> options.getOrDefault(it, List.of()).stream())
                .collect(Collectors.joining(" "));
    }

    /**
     * Returns whether a source's query may read a dataset. It can read every table of its server or
     * file whose name it contains.
     *
     * @param part the table, if the dataset is a file; empty for any
     */
    public static boolean queries(
            Node.Source source, String uri, String dataset, String part, Schemes schemes) {
        List<String> query = source.options().getOrDefault("query", List.of());
        if (query.isEmpty() || TaskNode.of(source).isPresent()) {
            return false;
        }
        boolean remote = sameServer(uri, dataset);
        if (!remote && !exists(uri, dataset, schemes)) {
            return false;
        }
        String table = (remote ? dataset : part).replaceFirst("^.*[/.]", "").replace("\"", "");
        // Wildcards stand for a partition or a parameter, which a query may have as a placeholder.
        String name =
                Stream.of(table.split("[?*]([-_T]?[?*])*", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("[-\\w{}]*", "(?iu)(?<!\\w)", "(?!\\w)"));
        return table.isEmpty() || Pattern.compile(name).matcher(String.join(" ", query)).find();
    }

    public static boolean exists(String one, String other) {
        return exists(one, other, Schemes.RELEASED);
    }

    public static boolean shareRows(String one, String other) {
        return shareRows(one, other, Schemes.RELEASED);
    }

    public static Predicate<String> byName(String uri) {
        return byName(uri, Schemes.RELEASED);
    }

    public static String identity(String uri) {
        return identity(uri, Schemes.RELEASED);
    }

    public static List<String> spellings(String uri) {
        return spellings(uri, Schemes.RELEASED);
    }

    public static boolean contains(String whole, String part) {
        return contains(whole, part, Schemes.RELEASED);
    }

    public static String extent(Node node, String uri) {
        return extent(node, uri, Schemes.RELEASED);
    }

    public static String catalog(Node node, String uri) {
        return catalog(node, uri, Schemes.RELEASED);
    }

    public static boolean queries(Node.Source source, String uri, String dataset, String part) {
        return queries(source, uri, dataset, part, Schemes.RELEASED);
    }

    private static boolean sameServer(String one, String other) {
        Optional<String> first = RemoteUri.parse(one).map(RemoteUri::endpoint);
        return first.isPresent() && first.equals(RemoteUri.parse(other).map(RemoteUri::endpoint));
    }

    /** Returns the paths that a name can mean. Sources ignore {@code ./}. */
    private static List<Path> onServer(String endpoint, String name) {
        Path path = Path.of("/", endpoint, FileSelection.normalized(name));
        if (!name.isEmpty() && !name.endsWith("/")) {
            return List.of(path);
        }
        // A wildcard may stand for the placeholder of a directory, or match files despite the
        // slash.
        return Glob.firstWildcard(name) < 0
                ? List.of(path.resolve("*"))
                : List.of(path.resolve("*"), path);
    }

    private static boolean intersect(List<Path> some, List<Path> others) {
        return some.stream().anyMatch(one -> others.stream().anyMatch(it -> intersect(one, it)));
    }

    private static boolean intersect(Path one, Path other) {
        List<Path> others = forms(other, one);
        return forms(one, other).stream()
                .anyMatch(first -> others.stream().anyMatch(it -> match(first, it)));
    }

    /** A name with an extension is also a directory if another path continues below it. */
    private static List<Path> forms(Path path, Path other) {
        return other.startsWith(path) && !other.equals(path) && isFile(path)
                ? List.of(path, path.resolve("*"))
                : forms(path);
    }

    /** Compares two files or patterns. */
    private static boolean match(Path one, Path other) {
        if (!DatasetFiles.pattern(one)) {
            return DatasetFiles.pattern(other) ? DatasetFiles.means(other, one) : one.equals(other);
        }
        return DatasetFiles.pattern(other)
                ? GlobIntersection.exists(one.toString(), other.toString())
                : DatasetFiles.means(one, other);
    }

    /**
     * Returns a path as a file or a pattern of files. A name without an extension, such as that of
     * a partition, can stand for both a file and a directory.
     */
    private static List<Path> forms(Path path) {
        if (Files.isDirectory(path)) {
            return List.of(path.resolve("*"));
        }
        return isFile(path) || path.toString().endsWith("*")
                ? List.of(path)
                : List.of(path, path.resolve("*"));
    }

    /** A directory does not contain the rows of its subdirectories, even of removed ones. */
    private static boolean isFile(Path path) {
        return !Files.isDirectory(path) && String.valueOf(path.getFileName()).contains(".");
    }

    private static Optional<Path> local(String uri) {
        return DatasetUri.parse(uri)
                .filter(_ -> RemoteUri.parse(uri).isEmpty())
                .map(DatasetUri::path);
    }

    private static Set<Path> files(String uri) {
        return local(uri).map(DatasetOverlap::files).orElse(Set.of());
    }

    private static Set<Path> files(Path path) {
        // An existing directory may have wildcard characters in its name.
        List<Path> forms = Files.exists(path) ? List.of(path) : forms(path);
        return forms.stream()
                .flatMap(it -> DatasetFiles.of(it).stream())
                .map(DatasetOverlap::real)
                .collect(Collectors.toSet());
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException _) {
            // A file that has just been removed is compared by its name.
            return file;
        }
    }
}
