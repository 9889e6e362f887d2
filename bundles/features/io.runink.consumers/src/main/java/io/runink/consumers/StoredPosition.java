package io.runink.consumers;

import io.runink.api.barn.BarnImage;
import io.runink.json.Json;
import io.runink.spi.change.LogBookmark;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The bookmark of a source that reads a change log. */
record StoredPosition(String herd, String scenario, Owner owner, LogBookmark bookmark) {

    /** The entry that the agent stores next to a bookmark (ADR 31). */
    record Owner(String source, String variant, String uri, String options, List<String> sinks) {}

    static List<StoredPosition> all(BarnImage image) {
        List<StoredPosition> all = new ArrayList<>();
        for (Map.Entry<String, String> entry : image.bookmarks().entrySet()) {
            String key = entry.getKey();
            Optional<LogBookmark> bookmark = LogBookmark.parse(entry.getValue());
            String owner = image.bookmarks().get(key + "@owner");
            if (bookmark.isPresent() && owner != null) {
                int slash = key.indexOf('/');
                all.add(
                        new StoredPosition(
                                key.substring(0, slash),
                                key.substring(slash + 1, key.lastIndexOf('/')),
                                Json.read(owner.getBytes(StandardCharsets.UTF_8), Owner.class),
                                bookmark.get()));
            }
        }
        return all;
    }
}
