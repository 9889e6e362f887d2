package io.runink.dataset;

import io.runink.api.Masking;
import io.runink.api.flow.AppliedMask;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form in which values are stored.
 *
 * @param masks those that were applied to the original values, in order; empty for clear values
 */
public record Form(List<Mask> masks) {

    public static final Form CLEAR = new Form(List.of());

    /**
     * An applied mask.
     *
     * @param key the name of the secret of a pseudonym or token; otherwise empty
     * @param precision the detail that a generalization retains; empty for the default
     * @param secret the {@link #fingerprint} of the secret's value; empty if it is unknown
     * @param claimed whether only the contract of a source states it
     */
    public record Mask(
            Masking method, String key, String precision, String secret, boolean claimed) {

        /** The fingerprint of any value that was replaced before the home had records. */
        public static final String EARLIER_SECRET = "earlier";

        /** Describes a mask that a run has applied. */
        public Mask(Masking method, String key, String precision, String secret) {
            this(method, key, precision, secret, false);
        }

        static Mask of(AppliedMask mask, String secret) {
            return new Mask(
                    mask.method(),
                    mask.key(),
                    Objects.requireNonNullElse(mask.precision(), ""),
                    secret);
        }

        /**
         * Identifies the value of a secret, because only the vault has versions. Guessing a secret
         * from this is no easier than from the pseudonym of a known value.
         *
         * @param barn the Barn's ID, so that equal secrets of different homes cannot be matched
         */
        public static String fingerprint(String barn, byte[] value) {
            MessageDigest digest = Sha256.create();
            digest.update(("mask secret of " + barn + "\n").getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(value), 0, Long.BYTES);
        }

        String text() {
            return method.text() + (precision.isEmpty() ? "" : " to " + precision);
        }
    }

    public Form {
        masks = List.copyOf(masks);
    }

    /** Returns the form after further masks. */
    Form then(List<Mask> later) {
        return new Form(Stream.concat(masks.stream(), later.stream()).toList());
    }

    /** Returns the form of values that are only claimed to have this one. */
    Form asClaimed() {
        return new Form(
                masks.stream()
                        .map(it -> new Mask(it.method, it.key, it.precision, it.secret, true))
                        .toList());
    }

    /** Returns the form that the values have if every claim is false. */
    public Form proven() {
        return new Form(masks.stream().filter(it -> !it.claimed).toList());
    }

    /** Returns the mask that hides the most; empty for clear values. */
    public Optional<Mask> strongest() {
        return masks.reversed().stream().min(Comparator.comparing(Mask::method));
    }

    /**
     * Returns whether it may show more than another form. Precisions cannot be ordered without the
     * column's type, so any other precision counts as weaker.
     */
    public boolean weakerThan(Form other) {
        Mask wanted = other.strongest().orElse(null);
        Mask own = strongest().orElse(null);
        if (wanted == null || own == null) {
            return wanted != null;
        }
        // A redacted value shows no more than a null.
        return own.method() != Masking.REDACT
                && (own.method().compareTo(wanted.method()) > 0
                        || (own.method() == wanted.method()
                                && !own.precision().equals(wanted.precision())));
    }

    /** Returns {@code clear}, or the masks, such as {@code pseudonym}. */
    public String text() {
        return masks.isEmpty()
                ? "clear"
                : masks.stream().map(Mask::text).collect(Collectors.joining(", then "));
    }
}
