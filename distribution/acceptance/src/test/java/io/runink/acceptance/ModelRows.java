package io.runink.acceptance;

import io.runink.acceptance.ModelDataset.Branch;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Part;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Rebuilds the datasets of a {@link GeneratedProject}, without any code of the product. */
final class ModelRows {

    /** The person whom histories erase. */
    static final int ERASED = 0;

    static final int PERSONS = 3;

    static final String COLUMNS = "id,person,email,phone,amount,day,hour";

    /** A row of a source. The contracts reject a negative amount. */
    record Row(long id, int person, long amount, String hour) {}

    private record Values(long id, String personal, long amount, String hour) {
        String text() {
            return personal.isEmpty()
                    ? id + "," + amount
                    : "%d,%s,%d,%.10s,%s".formatted(id, personal, amount, hour, hour);
        }
    }

    /** The partitions that a run has completed. */
    final Set<Part> produced = new LinkedHashSet<>();

    /** The IDs of the rejected rows that a user has given up. */
    final Set<Long> discarded = new HashSet<>();

    boolean suppressed;

    /** The version of the secret of the pseudonyms. */
    int secret = 1;

    private final GeneratedProject project;

    ModelRows(GeneratedProject project) {
        this.project = project;
    }

    String marker(String column, int person) {
        return "marker" + project.id + column + person;
    }

    static String secret(int version) {
        return "the secret of the pseudonyms, version " + version;
    }

    static String pseudonym(String value, int version) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(
                    new SecretKeySpec(
                            secret(version).getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(value.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a row as its source has it. */
    String text(Row row) {
        return new Values(row.id(), personal(row.person(), "", "", ""), row.amount(), row.hour())
                .text();
    }

    /**
     * Returns the sorted rows that a partition must have if it is current. They include the
     * rejected rows with their corrections, because a dataset that lacks them is incomplete.
     */
    List<String> rebuild(Part part) {
        return compute(part).map(Values::text).sorted().toList();
    }

    /**
     * Returns whether a log or a history may retain a row that a rebuild lacks. It must have the
     * current masks, and must not belong to an erased person.
     */
    boolean mayRetain(ModelDataset dataset, String row) {
        return dataset.isTotal()
                || IntStream.range(0, PERSONS)
                        .filter(it -> !suppressed || it != ERASED)
                        .anyMatch(it -> row.contains(masked(it, dataset.origin())));
    }

    /** Returns the existing partitions that a reader's partition reads. */
    List<Part> parts(Input input, String key) {
        ModelDataset dataset = input.dataset();
        if (dataset.branch == null) {
            return List.of(new Part(dataset, dataset.partitioning == null ? "" : key));
        }
        return produced.stream()
                .filter(it -> it.dataset().equals(dataset))
                .filter(it -> it.key().startsWith(input.prefix(key)))
                .toList();
    }

    private Stream<Values> compute(Part part) {
        Branch branch = Objects.requireNonNull(part.dataset().branch);
        Input first = branch.inputs().getFirst();
        if (branch.pipeline().isRoot()) {
            return load(first.dataset(), part.key());
        }
        long added =
                branch.pipeline().fee
                        + branch.inputs().stream()
                                .skip(1)
                                .flatMap(it -> read(it, part.key()))
                                .mapToLong(Values::amount)
                                .sum();
        Stream<Values> rows = read(first, part.key());
        return branch.total()
                ? Stream.of(new Values(1, "", rows.mapToLong(Values::amount).sum() + added, ""))
                : rows.map(
                        it -> new Values(it.id(), it.personal(), it.amount() + added, it.hour()));
    }

    private Stream<Values> read(Input input, String key) {
        return parts(input, key).stream().flatMap(this::compute);
    }

    private Stream<Values> load(ModelDataset source, String period) {
        return source.rows.stream()
                .filter(it -> it.hour().startsWith(period) && !discarded.contains(it.id()))
                .filter(it -> !suppressed || it.person() != ERASED)
                .map(it ->
                        new Values(
                                it.id(),
                                masked(it.person(), source),
                                Math.abs(it.amount()),
                                it.hour()));
    }

    private String masked(int person, ModelDataset source) {
        return personal(person, project.keyMask, source.emailMask, source.phoneMask);
    }

    private String personal(int person, String keyMask, String emailMask, String phoneMask) {
        return String.join(
                ",",
                mask(marker("key", person), keyMask),
                mask(marker("email", person), emailMask),
                mask(marker("phone", person), phoneMask));
    }

    private String mask(String value, String mask) {
        return switch (mask) {
            case "REDACT" -> "***";
            case "PSEUDONYM" -> pseudonym(value, secret);
            default -> value;
        };
    }
}
