package io.runink.support.erasure;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The columns and outputs to which the digests of an erased person apply. It is fixed when the
 * erasure is approved, because changing a label afterward needs no approval.
 *
 * @param compared the {@link #name}s of the columns that the erasure compared
 * @param sources the same columns in their datasets, which bind every contract that reads them
 * @param uncertain like {@code sources}, but they may have been declared by mistake, so their
 *     matches are only reported
 * @param heldDatasets the lineage names of the tables and files that were under legal hold. A
 *     pipeline that writes one does not know of a hold that only its readers declare
 * @param holders the absolute URIs of the sources and sinks that had a legal hold, or {@link
 *     #ANY_HOLDER}. Other holds have none of the person's rows to retain
 */
public record ErasureScope(
        SubjectScope columns,
        Set<String> compared,
        Set<DatasetKey> sources,
        Set<DatasetKey> uncertain,
        Set<String> heldDatasets,
        Set<String> holders) {

    /** Stands for all holds, if it is unknown which ones existed. */
    public static final String ANY_HOLDER = "*";

    /** Identifies a column in all versions of its contract. */
    public static String name(Contract contract, Field column) {
        return contract.id() + "/" + column.name();
    }

    /**
     * Returns the columns of a node that identify the person.
     *
     * @param uri the absolute URI of a source; empty for a step
     */
    List<Field> keys(Node node, Contract contract, String uri, Schemes schemes) {
        Set<Field> keys = new HashSet<>(columns.columns(contract));
        // A generalized value can equal the key of another person. Such a claim counts, except for
        // the columns that the erasure has compared.
        AppliedMask.Stored.claimedBy(contract)
                .forEach((column, stored) -> {
                    if (stored.mask().method() == Masking.GENERALIZE) {
                        keys.removeIf(it -> it.name().equals(column));
                    }
                });
        keys.addAll(
                read(
                        node,
                        contract,
                        uri,
                        keys,
                        it -> sources.contains(it) && it.covers(node, contract, uri, schemes)));
        return contract.fields().stream()
                .filter(it -> keys.contains(it) || compared.contains(name(contract, it)))
                .toList();
    }

    /** Returns the further columns of a source that identify the person in some of its rows. */
    List<Field> uncertainKeys(Node node, Contract contract, String uri, Schemes schemes) {
        return read(
                node,
                contract,
                uri,
                keys(node, contract, uri, schemes),
                it -> it.reaches(node, uri, schemes));
    }

    Stream<DatasetKey> datasetKeys() {
        return Stream.concat(sources.stream(), uncertain.stream());
    }

    /** Skips the known columns, because comparing URIs may list directories. */
    private List<Field> read(
            Node node,
            Contract contract,
            String uri,
            Collection<Field> known,
            Predicate<DatasetKey> applies) {
        if (!(node instanceof Node.Source) || !DatasetLabel.identified(node, uri)) {
            return List.of();
        }
        Map<String, List<Field>> readers = DatasetLabel.readers(contract);
        return datasetKeys()
                .filter(it -> !known.containsAll(readers.getOrDefault(it.column(), List.of())))
                .filter(applies)
                .flatMap(it -> readers.getOrDefault(it.column(), List.of()).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns whether a legal hold retains the person's rows in a sink. A held contract is not
     * sufficient, because any user can apply it to other datasets.
     *
     * @param uri returns the absolute URI of a source or sink
     */
    boolean held(ColumnLabels labels, Node node, Function<Node, String> uri, Schemes schemes) {
        String output = uri.apply(node);
        if (DatasetName.of(output)
                .map(DatasetName::uri)
                .filter(heldDatasets::contains)
                .isPresent()) {
            return true;
        }
        return !labels.held(node).isEmpty()
                && (holders.contains(ANY_HOLDER)
                        || holders.stream()
                                .anyMatch(it -> DatasetOverlap.exists(it, output, schemes))
                        || labels.flow().upstream(node).stream()
                                .filter(Node.Source.class::isInstance)
                                .map(uri)
                                .allMatch(read ->
                                        holders.stream()
                                                .anyMatch(it ->
                                                        DatasetOverlap.contains(
                                                                it, read, schemes))));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(columns.column());
        for (Set<String> names :
                List.of(columns.subjects(), columns.caseless(), compared, heldDatasets, holders)) {
            out.writeInt(names.size());
            for (String name : new TreeSet<>(names)) {
                out.writeUTF(name);
            }
        }
        write(out, sources);
        write(out, uncertain);
    }

    private static void write(DataOutputStream out, Set<DatasetKey> keys) throws IOException {
        out.writeInt(keys.size());
        for (DatasetKey it :
                keys.stream().sorted(Comparator.comparing(DatasetKey::toString)).toList()) {
            for (String text :
                    List.of(
                            it.uri(),
                            it.part(),
                            it.column(),
                            it.subjects(),
                            it.contract(),
                            it.catalog(),
                            it.layout().text())) {
                out.writeUTF(text);
            }
        }
    }

    /**
     * Reads a scope. Version 2 of the format added holders and sources, version 3 layouts, and
     * version 4 uncertain keys.
     */
    static ErasureScope read(DataInputStream in, int version) throws IOException {
        SubjectScope columns = new SubjectScope(in.readUTF(), names(in), names(in));
        Set<String> compared = names(in);
        Set<String> heldDatasets = names(in);
        Set<String> holders = version == 1 ? Set.of(ANY_HOLDER) : names(in);
        Set<DatasetKey> sources = version == 1 ? Set.of() : readKeys(in, version);
        Set<DatasetKey> uncertain = version <= 3 ? Set.of() : readKeys(in, version);
        return new ErasureScope(columns, compared, sources, uncertain, heldDatasets, holders);
    }

    private static Set<DatasetKey> readKeys(DataInputStream in, int version) throws IOException {
        Set<DatasetKey> keys = new HashSet<>();
        for (int i = in.readInt(); i > 0; i--) {
            keys.add(
                    new DatasetKey(
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            ColumnLayout.parse(version == 2 ? "" : in.readUTF())));
        }
        return keys;
    }

    private static Set<String> names(DataInputStream in) throws IOException {
        Set<String> names = new HashSet<>();
        for (int i = in.readInt(); i > 0; i--) {
            names.add(in.readUTF());
        }
        return names;
    }
}
