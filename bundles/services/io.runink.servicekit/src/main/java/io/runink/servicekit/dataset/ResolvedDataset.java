package io.runink.servicekit.dataset;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FileFormats;
import io.runink.api.run.Bindings;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The resolved location of a dataset. */
public sealed interface ResolvedDataset
        permits ResolvedDataset.InFile, ResolvedDataset.InSystem, ProgramOutput {

    /**
     * Resolves a file name or URI. Relative paths start in the caller's directory.
     *
     * @param options as in the source tag of a scenario; one may specify the host
     */
    static ResolvedDataset of(
            String written, Map<String, List<String>> options, ServiceContext context) {
        return of(written, options, context, "source");
    }

    /**
     * Resolves a source that a user asks to inspect, which may also be a program. Use {@link #of}
     * for a recorded URI, so that no search or check runs a program.
     */
    static ResolvedDataset inspected(
            String written, Map<String, List<String>> options, ServiceContext context) {
        return DatasetUri.program(written)
                ? ProgramOutput.of(written, context)
                : of(written, options, context);
    }

    /**
     * Resolves the dataset of a source or of a sink.
     *
     * @param direction {@code source} or {@code sink}
     */
    static ResolvedDataset of(
            String written,
            Map<String, List<String>> options,
            ServiceContext context,
            String direction) {
        Optional<DatasetUri> uri = DatasetUri.parse(written);
        if (uri.isEmpty()) {
            return InFile.of(written, context.workspace());
        }
        if (uri.get().program()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + written + "' is a program, which cannot be used here",
                    "specify a file, or a dataset in an external system");
        }
        Optional<ConnectorDescriptor> installed =
                context.plugins().descriptor(uri.get().scheme(), direction);
        if (installed.isEmpty()) {
            UnencryptedUri.refuse(written, InSystem.flag(direction), context);
        }
        Optional<ConnectorDescriptor> connector = installed.filter(ConnectorDescriptor::remote);
        if (DatasetUri.connection(written).isPresent()) {
            String bound =
                    bound(written, connector.map(ConnectorDescriptor::scheme).orElse(""), context);
            if (connector.isPresent()) {
                InSystem system = InSystem.of(bound, options, connector.get(), direction);
                return new InSystem(system.uri(), written, system.format());
            }
            context.workspace().requireLocal("a file");
            return new InFile(
                    DatasetUri.parse(bound).orElseThrow().resolve(context.workspace().root()),
                    written);
        }
        return connector.isPresent()
                ? InSystem.of(written, options, connector.get(), direction)
                : new InFile(uri.get().resolve(context.workspace().directory()));
    }

    /**
     * Replaces a connection of the caller's herd with its address.
     *
     * @param scheme the scheme that the address must have; empty for a directory
     */
    private static String bound(String uri, String scheme, ServiceContext context) {
        Herd herd = context.barn().image().herds().get(context.herd(""));
        return Bindings.require(uri, herd == null ? Map.of() : herd.connections(), scheme::equals);
    }

    /** Returns the scheme, which identifies the connector. */
    String scheme();

    /** Returns the scheme of the connector that parses it; for object storage, the file format. */
    default String format() {
        return scheme();
    }

    /** Returns whether it consists of files, whose columns must be inferred from the rows. */
    default boolean files() {
        return true;
    }

    /** Returns a short name, for tables and contracts. */
    String name();

    /** Returns the URI for a scenario, with a relative path if it is inside the workspace. */
    String inScenario(Path workspace);

    /** Returns the URI for a generated pipeline, which needs the options of its connection. */
    default String inPipeline() {
        return this instanceof InSystem it && DatasetUri.connection(it.written()).isPresent()
                ? it.written()
                : toString();
    }

    /** Returns the absolute URI. */
    @Override
    String toString();

    /**
     * A local file. Without a scheme, its extension determines the connector.
     *
     * @param named the URI with the name of a connection; empty if the user specified a path
     */
    public record InFile(DatasetUri uri, String named) implements ResolvedDataset {

        public InFile(DatasetUri uri) {
            this(uri, "");
        }

        private static final Pattern WILD = Pattern.compile("://[^\"]*[*?\\[{]");

        private static InFile of(String written, Workspace workspace) {
            String scheme = FileFormats.of(written).orElse("");
            if (scheme.isEmpty()) {
                throw ServiceError.WRONG_USAGE.exception(
                        "the format of '"
                                + written
                                + "' is unknown, expected a file name that ends in "
                                + String.join(", ", FileFormats.endings()),
                        "specify the connector, for example csv://" + written);
            }
            return new InFile(
                    new DatasetUri(scheme, workspace.directory().resolve(written).normalize()));
        }

        /**
         * Returns whether a scenario may use these files: it contains one of their names, a URI
         * that ends in one of their directories, or any pattern.
         */
        public boolean mayBeReferencedBy(String scenario) {
            List<Path> paths =
                    Stream.concat(Stream.of(uri.path()), DatasetFiles.of(uri.path()).stream())
                            .toList();
            String folders =
                    paths.stream()
                            .map(Path::getParent)
                            .filter(Objects::nonNull)
                            .distinct()
                            .flatMap(it -> StreamSupport.stream(it.spliterator(), false))
                            .map(it -> Pattern.quote(it.toString()))
                            .distinct()
                            .collect(Collectors.joining("|"));
            return paths.stream()
                            .map(it -> String.valueOf(it.getFileName()))
                            .anyMatch(scenario::contains)
                    || Pattern.compile("/(?:" + folders + ")/?(?:[\\s\",)]|$)")
                            .matcher(scenario)
                            .find()
                    || WILD.matcher(scenario).find();
        }

        /** Returns whether the two datasets have a file in common. */
        public boolean overlaps(DatasetUri other) {
            return uri.path().equals(other.path())
                    || !Collections.disjoint(
                            new HashSet<>(DatasetFiles.of(uri.path())),
                            DatasetFiles.of(other.path()));
        }

        @Override
        public String scheme() {
            return uri.scheme();
        }

        /** Returns the file name without extensions; for {@code daily/*.csv}, the directory. */
        @Override
        public String name() {
            for (int i = uri.path().getNameCount() - 1; i >= 0; i--) {
                String part = uri.path().getName(i).toString();
                String stem = stem(part);
                if (!stem.isEmpty()
                        && (!part.contains("=") || i == uri.path().getNameCount() - 1)) {
                    return stem;
                }
            }
            return "";
        }

        private static String stem(String file) {
            String plain = FileFormats.unpacked(file);
            int dot = plain.lastIndexOf('.');
            String stem = dot > 0 ? plain.substring(0, dot) : plain;
            return stem.replaceAll("[*?\\[\\]{}]+", " ").strip();
        }

        @Override
        public String inScenario(Path workspace) {
            if (!named.isEmpty()) {
                return named;
            }
            Path path = uri.path();
            return uri.scheme()
                    + "://"
                    + (path.startsWith(workspace) ? workspace.relativize(path) : path);
        }

        @Override
        public String toString() {
            return uri.toString();
        }
    }

    /**
     * A dataset or a group of datasets in an external system.
     *
     * @param written the URI as the user specified it
     * @param format the file format; empty if it does not consist of files
     */
    public record InSystem(RemoteUri uri, String written, String format)
            implements ResolvedDataset {

        public InSystem(RemoteUri uri, String written) {
            this(uri, written, "");
        }

        private static InSystem of(
                String written,
                Map<String, List<String>> options,
                ConnectorDescriptor connector,
                String direction) {
            RemoteUri uri =
                    connector
                            .remote(written, options)
                            .orElseThrow(() -> invalid(written, connector, direction));
            return new InSystem(
                    uri,
                    written,
                    connector.storage(direction)
                            ? FileFormats.of(written, options).orElse("")
                            : "");
        }

        private static RuntimeException invalid(
                String written, ConnectorDescriptor connector, String direction) {
            boolean endpoint =
                    !written.matches("[^/]*//[^/]*@.*")
                            && connector.options(direction).stream()
                                    .anyMatch(it -> it.name().equals(ConnectorDescriptor.ENDPOINT));
            String login =
                    direction.equals("source")
                            ? "--user NAME --secret NAME"
                            : "--to-option user=NAME --to-option secrets=NAME";
            return ServiceError.WRONG_USAGE.exception(
                    "'%s' is not a URI of the form %s, without a user or password"
                            .formatted(
                                    written.replaceFirst("://[^/]*@", "://…@"),
                                    connector.example()),
                    endpoint
                            ? "specify the host with " + flag(direction) + " endpoint=HOST"
                            : "specify credentials with " + login);
        }

        private static String flag(String direction) {
            return direction.equals("source") ? "--option" : "--to-option";
        }

        @Override
        public boolean files() {
            return !format.isEmpty();
        }

        @Override
        public String scheme() {
            return uri.scheme();
        }

        /** Returns the last segment: {@code orders} for {@code shop/public.orders}. */
        @Override
        public String name() {
            if (files()) {
                return fileName();
            }
            String names = uri.name().replaceFirst("/+$", "");
            boolean quoted = names.endsWith("\"");
            String plain = quoted ? names.substring(0, names.length() - 1) : names;
            int before =
                    quoted
                            ? plain.lastIndexOf('"')
                            : Math.max(plain.lastIndexOf('/'), plain.lastIndexOf('.'));
            String last = plain.substring(before + 1);
            return last.isEmpty() ? uri.host() : last;
        }

        /** Returns the last segment that is neither a pattern nor a partition. */
        private String fileName() {
            // An HTTP URL may have a query; elsewhere a question mark is part of a pattern.
            String path = uri.name().replaceFirst("\\?[^/]*=.*", "");
            for (String part : List.of(path.split("/")).reversed()) {
                String stem = InFile.stem(part);
                if (!stem.isEmpty() && !part.contains("=")) {
                    return stem;
                }
            }
            return uri.host();
        }

        @Override
        public String inScenario(Path workspace) {
            return written;
        }

        /**
         * Returns whether both may share rows: they are on one host, and one contains the other or
         * their last segments are equal, since a schema name can be omitted.
         */
        public boolean overlaps(InSystem other) {
            String one = uri.name() + "/";
            String two = other.uri.name() + "/";
            return uri.endpoint().equals(other.uri.endpoint())
                    && (one.startsWith(two) || two.startsWith(one) || name().equals(other.name()));
        }

        @Override
        public String toString() {
            return uri.toString();
        }
    }
}
