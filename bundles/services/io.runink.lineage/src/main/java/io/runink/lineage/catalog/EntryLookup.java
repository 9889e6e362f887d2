package io.runink.lineage.catalog;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.PlainText;
import io.runink.api.files.Glob;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.service.lineage.Trace;
import io.runink.service.lineage.TraceError;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the dataset that a user names by a URI, a path, one of its files, or the end of either. */
record EntryLookup(ServiceContext context, List<CatalogEntry> entries, String name) {

    private static final Pattern PARTITION = Pattern.compile("\\d{4}-\\d\\d(-\\d\\d(T\\d\\d)?)?");

    CatalogEntry one() {
        List<CatalogEntry> found =
                DatasetUri.connection(name).isPresent()
                        ? throughConnection()
                        : among(entries, PlainText.withAsterisks(name));
        if (found.isEmpty()) {
            throw TraceError.UNKNOWN.exception(
                    "dataset '" + name + "' was not found",
                    "list the datasets with 'runi datasets list'");
        }
        if (found.size() > 1) {
            throw TraceError.SEVERAL.exception(
                    "'%s' matches %s datasets, expected one".formatted(name, found.size()),
                    remedy(found));
        }
        return found.getFirst();
    }

    private static String remedy(List<CatalogEntry> found) {
        boolean herds = found.stream().map(CatalogEntry::herd).distinct().count() > 1;
        return found.stream()
                .limit(DatasetReference.LISTED_MAX)
                .map(it -> "'" + it.name().uri() + "'" + (herds ? " --herd " + it.herd() : ""))
                .collect(Collectors.joining(", ", "specify one of: ", ""));
    }

    /** Each herd has its own connections. */
    private List<CatalogEntry> throughConnection() {
        return entries.stream()
                .map(CatalogEntry::herd)
                .distinct()
                .flatMap(herd ->
                        among(
                                where(entries, it -> it.herd().equals(herd)),
                                new DatasetUris(context.inHerd(herd)).absolute(name, Map.of()))
                                .stream())
                .toList();
    }

    /** Tries the interpretations of a name, from the most to the least specific. */
    private List<CatalogEntry> among(List<CatalogEntry> all, String text) {
        if (text.isBlank()) {
            return List.of();
        }
        Schemes schemes = context.plugins().schemes();
        Set<DatasetName> known = new LinkedHashSet<>();
        all.forEach(it -> names(it).forEach(known::add));
        DatasetReference reference =
                new DatasetReference(context.workspace(), new DatasetUris(context), schemes, text);
        // An absolute URI needs no connector, which may have been removed.
        Optional<DatasetName> sought =
                RemoteUri.parse(text)
                        .flatMap(_ -> DatasetName.of(text))
                        .or(() -> reference.located(text, known));
        Stream<Predicate<CatalogEntry>> tests =
                Stream.of(
                        it -> sought.filter(one -> names(it).anyMatch(one::equals)).isPresent(),
                        endsWith(text, ""),
                        it -> spellings(it).anyMatch(pattern -> new Glob(pattern).matches(text)),
                        it ->
                                sought.filter(one ->
                                                Trace.feeds(one, it.name(), schemes)
                                                        || Trace.feeds(it.name(), one, schemes))
                                        .isPresent(),
                        endsWith(text, "[^/]*\\*[^/]*"));
        List<List<CatalogEntry>> found = tests.map(it -> where(all, it)).toList();
        return Stream.concat(
                        found.stream().limit(2),
                        found.stream().skip(2).map(EntryLookup::preferWritten))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** A file belongs to the dataset that is written, not to the patterns that others read. */
    private static List<CatalogEntry> preferWritten(List<CatalogEntry> found) {
        List<CatalogEntry> written = where(found, it -> it.writers().findAny().isPresent());
        return written.isEmpty() ? found : written;
    }

    /**
     * Tests for the end of a URI, in which a partition may stand for its placeholder. A relative
     * URI counts as such an end, because the caller may be in another directory than the pipeline.
     *
     * @param files an expression for what may follow it as a directory
     */
    private Predicate<CatalogEntry> endsWith(String text, String files) {
        if (RemoteUri.parse(text).isPresent()
                || RemoteUri.parse(new DatasetUris(context).absolute(text, Map.of())).isPresent()) {
            return _ -> false;
        }

        String suffix = text.replaceFirst("^[\\w+.-]+://(?!/)", "").replaceAll("^\\./|/$", "");
        String literal = Pattern.quote(PartitionKey.every(suffix));
        Predicate<String> ends =
                Pattern.compile("(^|[/.])" + literal + "(/" + files + ")?$").asPredicate();
        String digits =
                PARTITION.matcher(suffix).replaceAll(it -> it.group().replaceAll("\\d", "?"));
        Predicate<String> partition =
                Pattern.compile("[/.]" + Pattern.quote(digits) + "/?$").asPredicate();
        return entry ->
                spellings(entry).anyMatch(ends)
                        || entry.uses().stream().map(it -> it.dataset().uri()).anyMatch(partition);
    }

    private static Stream<DatasetName> names(CatalogEntry entry) {
        return Stream.concat(Stream.of(entry.name()), entry.names());
    }

    private static Stream<String> spellings(CatalogEntry entry) {
        return Stream.concat(names(entry).map(DatasetName::uri), entry.locations());
    }

    private static List<CatalogEntry> where(List<CatalogEntry> all, Predicate<CatalogEntry> test) {
        return all.stream().filter(test).toList();
    }
}
