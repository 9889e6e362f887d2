package io.runink.connector.program;

import io.runink.json.Json;
import io.runink.spi.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The secrets of a program, which must not reach a bookmark or the dead-letter queue. */
final class SecretValues {

    /** A shorter secret may be part of other text by chance, so only a whole string matches it. */
    private static final int PART_MIN = 12;

    private final Map<String, String> values = new HashMap<>();

    SecretValues(Secrets secrets) {
        for (String name : secrets.names()) {
            byte[] value = secrets.open(name);
            values.put(name, new String(value, StandardCharsets.UTF_8));
            Arrays.fill(value, (byte) 0);
        }
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean none() {
        return values.isEmpty();
    }

    /** Returns the name of a secret that occurs in a JSON document. */
    Optional<String> foundIn(String json) {
        return foundIn(json, 1);
    }

    private Optional<String> foundIn(String json, int lengthMin) {
        return values.entrySet().stream()
                .filter(it -> it.getValue().strip().length() >= lengthMin)
                .filter(it -> {
                    String value = it.getValue().strip();
                    String escaped = value.length() < PART_MIN ? Json.text(value) : escaped(value);
                    return json.contains(escaped) || json.contains(ascii(escaped));
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the content of the JSON string for a text. */
    static String escaped(String text) {
        String json = Json.text(text);
        return json.substring(1, json.length() - 1);
    }

    /** Python's JSON encoder escapes all other characters than ASCII. */
    private static String ascii(String text) {
        return text.chars()
                .mapToObj(it -> it < 0x80 ? Character.toString(it) : "\\u%04x".formatted(it))
                .collect(Collectors.joining());
    }

    /** Ignores short secrets, which can equal an ordinary name such as {@code test}. */
    Optional<String> longFoundIn(String json) {
        return foundIn(json, PART_MIN);
    }
}
