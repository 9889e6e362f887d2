package io.runink.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.InputFile;
import io.runink.web.operation.Operation;
import io.runink.web.operation.RequestBinding;
import io.runink.web.routes.Operations;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Compares the operations with a snapshot. After a release, {@code -Dreleased.update=true} renews
 * it.
 */
final class ReleasedApiTest {

    /** One line per operation: its method, its path and its {@link ApiFacts}. */
    private static final Path SNAPSHOT =
            Path.of("src/test/resources/io/runink/web/openapi/released-api.txt");

    @Test
    void operationsHaveTheirReleasedActionParametersStatusAndKeys() throws IOException {
        Map<String, SortedSet<String>> declared =
                new ApiFacts(OpenApiGenerator.document(Operations.ALL)).byOperation();
        if (Boolean.getBoolean("released.update")) {
            Files.write(
                    SNAPSHOT,
                    declared.entrySet().stream()
                            .map(it -> it.getKey() + " " + String.join(" ", it.getValue()))
                            .toList());
        }
        Map<String, Set<String>> missing = new TreeMap<>();
        for (String line : Files.readAllLines(SNAPSHOT)) {
            List<String> words = List.of(line.split(" ", -1));
            String name = words.get(0) + " " + words.get(1);
            Set<String> facts = new TreeSet<>(words.subList(2, words.size()));
            facts.removeAll(declared.getOrDefault(name, new TreeSet<>()));
            missing.put(name, facts);
        }
        missing.values().removeIf(Set::isEmpty);

        assertThat(missing).as("released, but no longer declared").isEmpty();
    }

    @Test
    void onlyNullableComponentsOfRequestsReceiveNull() {
        List<String> faults = new ArrayList<>();
        Operations.ALL.forEach(it -> findNulls(it, it.endpoint().request(), faults));

        assertThat(faults).isEmpty();
    }

    private static void findNulls(Operation operation, Class<?> request, List<String> faults) {
        for (RecordComponent component : request.getRecordComponents()) {
            Class<?> type = component.getType();
            if (RequestBinding.binds(operation.parameters(), type)) {
                findNulls(operation, type, faults);
                continue;
            }
            boolean present =
                    RequestBinding.hasEmptyValue(type)
                            || (type == InputFile.class && operation.upload() != null)
                            || operation.parameters().stream()
                                    .filter(it -> it.required())
                                    .map(it -> it.component().getAccessor())
                                    .anyMatch(component.getAccessor()::equals);
            if (!present && !component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                faults.add(
                        "%s: %s.%s"
                                .formatted(
                                        operation.id(),
                                        request.getSimpleName(),
                                        component.getName()));
            }
        }
    }

    @Test
    void operationIdsAndPathsAreUnique() {
        assertThat(Operations.ALL.stream().map(Operation::id)).doesNotHaveDuplicates();
        assertThat(Operations.ALL.stream().map(it -> it.method() + " " + it.path()))
                .doesNotHaveDuplicates();
    }

    @Test
    void noOperationIsShadowedByAnEarlierOne() {
        for (Operation operation : Operations.ALL) {
            List<String> segments = Stream.of(operation.path().split("/", -1)).toList();

            assertThat(
                            Operations.ALL.stream()
                                    .filter(it -> it.method().equals(operation.method()))
                                    .filter(it -> it.match(segments).isPresent())
                                    .findFirst())
                    .contains(operation);
        }
    }
}
