package io.runink.consumers;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * The size of a consumer's retained log at one time. The Barn stores the last one outside a run.
 *
 * @param bytes negative if unknown
 * @param released whether the consumer was released or forgotten then
 */
record Measurement(Instant at, long bytes, boolean released) {

    static final Measurement NONE = new Measurement(Instant.EPOCH, -1, false);

    static Measurement of(BarnImage image, String herd, String name) {
        String json = image.governance().facts().get(key(herd, name));
        return json == null
                ? NONE
                : Json.read(json.getBytes(StandardCharsets.UTF_8), Measurement.class);
    }

    /** Stores this, unless a later one exists: a slow check must not undo a release. */
    void store(Barn barn, String herd, String name) {
        Facts.update(
                barn,
                key(herd, name),
                seen -> of(barn.image(), herd, name).at().isAfter(at) ? seen : Json.text(this));
    }

    private static String key(String herd, String name) {
        return "consumers/" + herd + "/" + name;
    }
}
