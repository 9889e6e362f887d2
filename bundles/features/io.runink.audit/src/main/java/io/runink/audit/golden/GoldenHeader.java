package io.runink.audit.golden;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The contracts and masks that the expected rows were recorded with.
 *
 * @param contracts the hexadecimal SHA-256 of each contract's canonical JSON, by name
 * @param masks the mask of each masked output column, by {@code sink.column}
 */
record GoldenHeader(
        String scenario, SortedMap<String, String> contracts, SortedMap<String, String> masks) {

    /** The kinds of masks, strongest first. */
    private static final List<String> STRONGEST =
            Arrays.stream(Masking.values()).map(Masking::name).toList();

    public GoldenHeader {
        contracts = Collections.unmodifiableSortedMap(new TreeMap<>(contracts));
        masks = Collections.unmodifiableSortedMap(new TreeMap<>(masks));
    }

    /** Returns the header for a DAG. */
    public static GoldenHeader of(Dag dag) {
        SortedMap<String, String> contracts = new TreeMap<>();
        dag.contracts().forEach(it -> contracts.put(it.name(), Sha256.hex(Json.bytes(it))));
        SortedMap<String, String> masks = new TreeMap<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Contract contract = dag.contract(sink.contract());
            for (Field field : contract.fields()) {
                Masking masking = field.masking();
                if (masking != null) {
                    masks.put(sink.name() + "." + field.name(), masking.name());
                }
            }
        }
        return new GoldenHeader(dag.scenario(), contracts, masks);
    }

    /** Returns the columns whose mask was removed or weakened. */
    List<String> weaker(GoldenHeader now) {
        List<String> weaker = new ArrayList<>();
        for (Map.Entry<String, String> mask : masks.entrySet()) {
            String after = now.masks.get(mask.getKey());
            if (after == null || STRONGEST.indexOf(after) > STRONGEST.indexOf(mask.getValue())) {
                weaker.add(mask.getKey());
            }
        }
        return weaker;
    }

    /** Returns the content of the file. */
    public String text() {
        return Json.pretty(this) + "\n";
    }

    /** Parses the result of {@link #text}. */
    public static GoldenHeader read(String text) {
        return Json.read(text.getBytes(StandardCharsets.UTF_8), GoldenHeader.class);
    }
}
