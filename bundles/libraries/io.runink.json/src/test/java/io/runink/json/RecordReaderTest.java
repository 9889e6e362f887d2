package io.runink.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.runink.api.contract.DataType;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the reader with Jackson's own, for generated documents of every record of the API. */
final class RecordReaderTest {

    private static final JsonMapper REFERENCE = Json.configure(JsonMapper.builder());
    private static final int DOCUMENTS = Boolean.getBoolean("runink.long") ? 2_000 : 24;
    private static final int DEPTH_MAX = 5;
    private static final List<String> WRONG =
            List.of("null", "\"\"", "\"1\"", "1.5", "7", "true", "[]", "[null]", "{}");

    private final Random random = new Random(1);
    private boolean faulty;

    @Test
    void everyRecordIsReadOrRejectedAsByJackson() throws Exception {
        List<Class<?>> records = records();
        Set<Class<?>> accepted = new HashSet<>();
        Map<Class<?>, String> differences = new HashMap<>();
        for (Class<?> type : records) {
            for (int i = 0; i < DOCUMENTS; i++) {
                faulty = i % 3 > 0;
                String document = value(type, 0);
                Optional<String> expected = outcome(() -> REFERENCE.readValue(document, type));
                if (!outcome(() -> Json.read(document.getBytes(StandardCharsets.UTF_8), type))
                        .equals(expected)) {
                    differences.put(type, document + " is " + expected);
                }
                expected.ifPresent(_ -> accepted.add(type));
            }
        }

        assertThat(differences).isEmpty();
        // Constructors reject some generated values, but rejections alone would prove little.
        assertThat(accepted).hasSizeGreaterThan(records.size() * 3 / 4).hasSizeGreaterThan(100);
    }

    private static Optional<String> outcome(Callable<@Nullable Object> read) throws Exception {
        try {
            return Optional.ofNullable(read.call()).map(Json::text);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<Class<?>> records() throws Exception {
        Path api =
                Path.of(DataType.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Class<?>> records = new ArrayList<>();
        try (FileSystem jar = Files.isDirectory(api) ? null : FileSystems.newFileSystem(api);
                Stream<Path> files = Files.walk(jar == null ? api : jar.getPath("/"))) {
            for (Path file : files.sorted().toList()) {
                Matcher name =
                        Pattern.compile("(io/runink/api/[\\w/$]+)\\.class")
                                .matcher(file.toString());
                if (name.find()) {
                    records.add(Class.forName(name.group(1).replace('/', '.')));
                }
            }
        }
        records.removeIf(it -> !it.isRecord());
        return records;
    }

    private boolean fault() {
        return faulty && random.nextInt(12) == 0;
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String value(Type type, int depth) {
        if (fault() || depth > 2 * DEPTH_MAX) {
            return oneOf(WRONG);
        }
        if (type instanceof ParameterizedType generic) {
            List<Type> arguments = List.of(generic.getActualTypeArguments());
            boolean map = arguments.size() == 2;
            String content =
                    random.nextInt(DEPTH_MAX) <= depth
                            ? ""
                            : (map ? "\"1\":" : "") + value(arguments.getLast(), depth + 1);
            return map ? "{" + content + "}" : "[" + content + "]";
        }
        Class<?> raw = type instanceof Class<?> it ? it : String.class;
        if (raw.isEnum()) {
            return Json.text(oneOf(List.of(raw.getEnumConstants())));
        }
        if (raw.isSealed()) {
            return value(oneOf(List.of(raw.getPermittedSubclasses())), depth);
        }
        return switch (raw.getSimpleName()) {
            case "DataType" -> "\"string\"";
            case "Instant" -> "\"2026-01-01T00:00:00Z\"";
            case "boolean", "Boolean" -> "" + random.nextBoolean();
            case "String", "byte[]" -> "\"abc" + random.nextInt(10) + "\"";
            default -> raw.isRecord() ? object(raw, depth) : "" + random.nextInt(1, 100);
        };
    }

    private String object(Class<?> type, int depth) {
        Map<String, String> members = new TreeMap<>();
        members.put("unknown", "{\"a\":[1,{}]}");
        members.put(
                "type",
                Json.text(
                        type.getSimpleName()
                                .replaceAll("(?<=.)(?=[A-Z])", "-")
                                .toLowerCase(Locale.ROOT)));
        for (RecordComponent it : type.getRecordComponents()) {
            members.put(it.getName(), value(it.getGenericType(), depth + 1));
        }
        List<String> texts = new ArrayList<>();
        members.forEach((name, value) -> texts.add("\"" + name + "\":" + value));
        texts.removeIf(_ -> fault());
        Collections.shuffle(texts, random);
        return "{" + String.join(",", texts) + "}";
    }
}
