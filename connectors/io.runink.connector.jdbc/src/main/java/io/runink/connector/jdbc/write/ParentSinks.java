package io.runink.connector.jdbc.write;

import io.runink.api.dag.RemoteUri;
import io.runink.api.error.RuninkException;
import io.runink.connector.jdbc.dialect.DialectFeature;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.connector.jdbc.server.TableMetadata.Reference;
import io.runink.relational.Connections;
import io.runink.relational.commit.Conditions;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Lookup;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TablePlan;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks foreign keys to tables that the same run writes. A parent's new rows are in its staging
 * table until its commit, which precedes that of the child.
 *
 * @param references the foreign keys to other tables
 * @param selfReferencing whether the table has a key to itself, which may refer to a staged row
 * @param others the run's other sinks
 */
record ParentSinks(
        StagingTable staging,
        List<Reference> references,
        boolean selfReferencing,
        List<OtherSink> others) {
    static ParentSinks find(StagingWriter sink, StagingTable staging, TablePlan plan)
            throws SQLException {
        DatasetUri target = staging.target();
        TableMetadata metadata = TableMetadata.of(sink.connection(), target);
        List<Reference> references = new ArrayList<>();
        boolean self = false;
        for (Reference it :
                plan.table().exists()
                        ? metadata.references(target.table())
                        : List.<Reference>of()) {
            Map<String, String> columns = new LinkedHashMap<>();
            it.columns().forEach((own, other) -> columns.put(plan.schema().after(own), other));
            if (it.table().equals(target.table()) && metadata.contains(it.schema())) {
                self = true;
            } else if (plan.shape().names().containsAll(columns.keySet())) {
                references.add(new Reference(it.name(), it.schema(), it.table(), columns));
            }
        }
        return new ParentSinks(staging, references, self, sink.others());
    }

    /** Returns the checks of foreign keys, except those whose parent still receives rows. */
    List<Lookup> lookups(List<String> columns) {
        List<Lookup> lookups = new ArrayList<>();
        for (Reference key : references) {
            Optional<String> staged = parent(key).flatMap(OtherSink::prepared);
            if (staged.isPresent() || parent(key).isEmpty()) {
                int column = columns.indexOf(key.columns().keySet().iterator().next());
                lookups.add(
                        new Lookup(
                                orphan(key, staged),
                                Expected.parent(column, key.table(), key.name())));
            }
        }
        return lookups;
    }

    /** Returns the condition that {@code s} has no parent, given the state of the parent's sink. */
    private String orphan(Reference key, Optional<String> prepared) {
        List<String> own = List.copyOf(key.columns().keySet());
        List<String> theirs = List.copyOf(key.columns().values());
        // In other columns, the staging table contains generated values.
        Optional<String> staged =
                prepared.map(PreparedCommit::parse)
                        .filter(it -> it.columns().containsAll(theirs))
                        .map(PreparedCommit::staging);
        Conditions sql = new Conditions(staging.target());
        return Stream.concat(Stream.of(key.table()), staged.stream())
                .map(it -> staging.target().dialect().name(key.schema(), it))
                .map(it -> " AND " + sql.absent(it, theirs, own))
                .collect(Collectors.joining("", sql.filled(own), ""));
    }

    /**
     * Fails if a staged row has no parent. It is too late to reject single rows.
     *
     * @param trial whether a dry run of the move follows, which cannot see staged parents
     */
    void require(Connection connection, Predicate<String> together, boolean trial)
            throws SQLException {
        for (Reference reference : references) {
            Optional<OtherSink> parent = parent(reference);
            if (parent.isPresent() && (trial || !together.test(parent.get().uri()))) {
                String broken =
                        orphan(reference, trial ? Optional.empty() : parent.get().prepared());
                if (Connections.hasRows(connection, staging.sql() + " s WHERE " + broken)) {
                    throw orphans(reference);
                }
            }
        }
    }

    private RuninkException orphans(Reference reference) {
        return JdbcError.VALUE_REFUSED.exception(
                ("rows of %s violate the foreign key '%s', or refer to rows of '%s' that this run"
                                + " writes and that cannot be checked before its commit")
                        .formatted(staging.target().place(), reference.name(), reference.table()),
                "load '" + reference.table() + "' in an earlier scenario");
    }

    private Optional<OtherSink> parent(Reference reference) {
        return others.stream()
                .filter(it -> !it.unchanged() && writes(it.uri(), reference))
                .findFirst();
    }

    private boolean writes(String uri, Reference reference) {
        DatasetUri target = staging.target();
        if (RemoteUri.parse(uri)
                .filter(it -> it.endpoint().equals(target.server().endpoint()))
                .isEmpty()) {
            return false;
        }
        DatasetUri other = DatasetUri.parse(uri, target.dialect());
        boolean sameSchema =
                target.dialect().has(DialectFeature.SCHEMAS)
                        ? other.database().equalsIgnoreCase(target.database())
                                && (other.schema().isEmpty()
                                        || other.schema().equalsIgnoreCase(reference.schema()))
                        : other.database().equalsIgnoreCase(reference.schema());
        return sameSchema && other.table().equalsIgnoreCase(reference.table());
    }
}
