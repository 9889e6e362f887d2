package io.runink.barn.state.contract;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand.PutContract;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.ContractBasis;
import io.runink.api.barn.Facts;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.evolution.Exposure;
import io.runink.barn.state.decision.BarnError;
import io.runink.json.ContractHash;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Enforces two-person approval of a new contract version. It needs only the recorded hashes, so it
 * also applies to versions that earlier releases recorded. Labels and source names are not in the
 * hash, so only the registry compares those.
 */
public record ContractRules(PutContract put, Principal who, BarnImage image) {

    /** A proposal's version is {@code VERSION-proposed.AUTHOR.CONTENT[.LOWERCASE_AUTHOR]}. */
    private static final String PROPOSED = "-proposed.";

    private static final int DIGEST_DIGITS = 16;

    /** Starts the IDs of the masks of scenarios and datasets. */
    private static final String MASKS = "scenario.";

    private record Version(String id, String version, String hash, Instant recorded) {
        boolean proposed() {
            return version.contains(PROPOSED);
        }

        boolean proposes(String contract, String declared, String content) {
            return id.equals(contract)
                    && version.startsWith(declared + PROPOSED)
                    && hash.equals(content);
        }
    }

    /** Returns why the version must not be recorded; empty if these rules permit it. */
    public Optional<Problem> refusal() {
        ContractBasis basis = put.basis();
        if (image.contracts().containsKey(put.herd() + "/" + put.id() + "/" + put.version())
                || (basis == null && !Facts.enabled(image))) {
            return Optional.empty();
        }
        if (put.version().contains(PROPOSED)) {
            return authored(put.version())
                    ? Optional.empty()
                    : unapproved("is proposed in the name of another user");
        }
        List<Version> all = versions();
        Version last =
                all.stream()
                        .filter(it -> it.id().equals(put.id()) && !it.proposed())
                        .max(
                                Comparator.comparing(Version::recorded)
                                        .thenComparing(Version::version))
                        .orElse(null);
        // Versions are ordered by time, so an earlier one would not become the next predecessor.
        if (last != null
                && (basis == null
                        || !basis.previous().equals(last.version())
                        || !put.recorded().isAfter(last.recorded()))) {
            return Optional.of(
                    BarnError.STALE_CONTRACT.problem(
                            "%s was not compared with the latest version, '%s'"
                                    .formatted(subject(), last.version()),
                            "another command has just recorded that version; try again"));
        }
        if (basis != null && basis.approves()) {
            return approval(all);
        }
        boolean exposes =
                last != null
                        && basis != null
                        && !image.governance().policies().isEmpty()
                        && exposes(last, basis)
                        && !covered(last, all);
        return exposes
                ? unapproved("may expose data that the latest version protects")
                : Optional.empty();
    }

    private Optional<Problem> approval(List<Version> all) {
        List<Version> proposals =
                all.stream()
                        .filter(it -> it.proposes(put.id(), put.version(), put.hash()))
                        .toList();
        if (proposals.isEmpty()) {
            return unapproved("was not proposed with this content");
        }
        return proposals.stream().anyMatch(it -> authored(it.version()))
                ? unapproved("was proposed by " + who)
                : Optional.empty();
    }

    /** Masks may follow a version that was approved since. The registry matches the columns. */
    private boolean covered(Version last, List<Version> all) {
        List<Version> proposals = all.stream().filter(Version::proposed).toList();
        return put.id().startsWith(MASKS)
                && all.stream()
                        .filter(it -> it.recorded().isAfter(last.recorded()))
                        .anyMatch(it ->
                                proposals.stream()
                                        .anyMatch(one ->
                                                one.proposes(it.id(), it.version(), it.hash())));
    }

    private boolean exposes(Version last, ContractBasis basis) {
        Contract before = basis.before();
        Contract after = basis.after();
        return !last.hash().equals(put.hash())
                && (before == null
                        || after == null
                        || !ContractHash.of(before).equals(last.hash())
                        || !ContractHash.of(after).equals(put.hash())
                        || exposes(before.fields(), after.fields()));
    }

    private boolean exposes(List<Field> before, List<Field> after) {
        return before.stream()
                .anyMatch(old ->
                        after.stream()
                                .anyMatch(
                                        now -> now.name().equals(old.name()) && exposes(old, now)));
    }

    private boolean exposes(Field old, Field now) {
        // Recorded masks do not compare the detail of generalizations across types.
        boolean retyped =
                put.id().startsWith(MASKS)
                        && old.masking() == now.masking()
                        && !old.type().equals(now.type());
        return (!retyped && !Exposure.of(old, now).isEmpty()) || exposes(old.type(), now.type());
    }

    private boolean exposes(@Nullable DataType old, @Nullable DataType now) {
        return old != null
                && now != null
                && !put.id().startsWith(MASKS)
                && old.kind() == now.kind()
                && (exposes(old.fields(), now.fields()) || exposes(old.element(), now.element()));
    }

    private List<Version> versions() {
        String herd = put.herd() + "/";
        return image.contracts().subMap(herd, herd + Character.MAX_VALUE).entrySet().stream()
                .map(it -> {
                    String[] parts = it.getKey().split("/", 3);
                    return new Version(
                            parts[1],
                            parts[2],
                            it.getValue(),
                            image.recorded().getOrDefault(it.getKey(), Instant.EPOCH));
                })
                .toList();
    }

    /** Policies ignore the case of an address, so another spelling is not another user. */
    private boolean authored(String proposal) {
        return Stream.of(who.toString(), who.toString().toLowerCase(Locale.ROOT))
                .map(it -> Sha256.hex(it.getBytes(StandardCharsets.UTF_8)))
                .anyMatch(it -> proposal.contains("." + it.substring(0, DIGEST_DIGITS)));
    }

    private Optional<Problem> unapproved(String why) {
        return Optional.of(
                BarnError.NOT_APPROVED.problem(
                        subject() + " " + why,
                        "propose it, and ask another user to run 'runi contract approve'"));
    }

    private String subject() {
        return "contract '" + put.id() + "@" + put.version() + "'";
    }
}
