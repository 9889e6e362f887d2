package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel;
import io.runink.json.ContractHash;
import io.runink.service.registry.ContractVersion;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a herd's datasets. Those of one pipeline are recorded as a contract whose ID is a
 * digest of its content, so the Barn's format is unchanged and no record is ever replaced.
 */
final class RecordedLabels {

    private static final String PREFIX = ContractVersion.MASKS_PREFIX + "labels.";

    private final RecordedContracts contracts;
    private final HerdVersions versions;
    private final Map<String, Optional<Contract>> latest = new HashMap<>();
    private final List<DatasetLabel> all = new ArrayList<>();
    private final Set<DatasetKey> keys = new HashSet<>();
    private final List<String> unreadable = new ArrayList<>();

    /**
     * Reads the records.
     *
     * @param own the record of the pipeline that is being admitted, which need not be read
     */
    RecordedLabels(RecordedContracts contracts, HerdVersions versions, Optional<Contract> own) {
        this.contracts = contracts;
        this.versions = versions;
        String known = own.map(Contract::id).orElse("");
        for (ContractVersion it : versions.recorded()) {
            if (it.id().startsWith(PREFIX) && !it.id().equals(known)) {
                contracts.find(it).ifPresentOrElse(this::add, () -> unreadable.add(it.id()));
            }
        }
    }

    List<DatasetLabel> all() {
        return all;
    }

    Set<DatasetKey> keys() {
        return keys;
    }

    /** Returns the IDs of the records that no reachable node stores. */
    List<String> unreadable() {
        return unreadable;
    }

    /** Returns the record of a pipeline's labels and keys; empty if it has none. */
    static Optional<Contract> record(List<DatasetLabel> labels, List<DatasetKey> keys) {
        List<Field> fields = new ArrayList<>();
        SortedMap<String, String> places = new TreeMap<>();
        StringBuilder content = new StringBuilder();
        for (DatasetLabel it : labels) {
            String name = "column_" + (fields.size() + 1);
            Field field = it.field();
            fields.add(stored(name, field, it.column()));
            places.put(name + ".uri", it.uri());
            places.put(name + ".part", it.part());
            places.put(name + ".contract", it.contract());
            places.put(name + ".layout", it.layout().text());
            content.append(List.of(it.uri(), it.part(), it.column(), it.contract(), field.name()));
            content.append(it.layout().text());
        }
        for (DatasetKey it : keys) {
            String name = "key_" + (fields.size() + 1);
            fields.add(
                    new Field(name, name, DataType.of(DataType.Kind.STRING), false, null, null)
                            .withNames(it.column(), null));
            places.put(name + ".uri", it.uri());
            places.put(name + ".part", it.part());
            places.put(name + ".subjects", it.subjects());
            places.put(name + ".catalog", it.catalog());
            places.put(name + ".contract", it.contract());
            places.put(name + ".layout", it.layout().text());
            content.append(it);
        }
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        String id =
                PREFIX + Approvals.digest(content + ContractHash.of(contract("", fields, places)));
        return Optional.of(contract(id, fields, places));
    }

    private static Contract contract(
            String id, List<Field> fields, SortedMap<String, String> labels) {
        return new Contract(
                id, id, "1.0.0", "", "", fields, List.of(), null, null, null, List.of(), labels);
    }

    /** If a contract's latest version has the column, it decides: weakening it was approved. */
    private void add(Contract record) {
        Map<String, String> places = record.labels();
        for (Field it : record.fields()) {
            String uri = places.getOrDefault(it.name() + ".uri", "");
            String part = places.getOrDefault(it.name() + ".part", "");
            String contract = places.getOrDefault(it.name() + ".contract", "");
            ColumnLayout layout =
                    ColumnLayout.parse(places.getOrDefault(it.name() + ".layout", ""));
            String subjects = places.get(it.name() + ".subjects");
            if (subjects == null) {
                Field field =
                        latest(contract)
                                .flatMap(last -> last.field(it.component()))
                                .orElseGet(() -> stored(it.component(), it, null));
                ColumnLayout current =
                        latest(contract)
                                .filter(last -> last.fields().contains(field))
                                .map(last -> layout.at(last, field))
                                .orElse(layout);
                if (ColumnMarks.personal(field)) {
                    all.add(
                            new DatasetLabel(
                                    uri,
                                    part,
                                    ColumnNames.sourceName(it),
                                    contract,
                                    field,
                                    current));
                }
            } else if (!superseded(contract)) {
                String catalog = places.getOrDefault(it.name() + ".catalog", "");
                keys.add(
                        new DatasetKey(
                                uri,
                                part,
                                ColumnNames.sourceName(it),
                                subjects,
                                contract,
                                catalog,
                                layout));
            }
        }
    }

    /** A later version of a contract records its own keys. */
    private boolean superseded(String contract) {
        String[] named = contract.split("@", 2);
        List<String> history =
                versions.history(named[0]).stream().map(ContractVersion::version).toList();
        return history.contains(named[1]) && !history.getLast().equals(named[1]);
    }

    /** Returns a personal column with the protection of another, whose name is its component. */
    private static Field stored(String name, Field like, @Nullable String column) {
        return new Field(
                name,
                column == null ? name : like.name(),
                like.type(),
                true,
                like.masking(),
                null,
                like.reveal(),
                List.of(),
                like.maskKey(),
                column,
                like.maskTo());
    }

    private Optional<Contract> latest(String id) {
        return latest.computeIfAbsent(
                id, _ -> Optional.ofNullable(versions.last(id)).flatMap(contracts::find));
    }
}
