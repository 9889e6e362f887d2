package io.runink.cel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Expressions over JSON take their types from the values. */
final class JsonExpressionTest {

    private static final String JSON =
            """
            {"state": "done", "job": {"id": 12345678901234567890, "part": 0.5, "error": null},
             "tasks": [{"ok": true}, {"ok": true, "tries": 2}], "none": [], "empty": {}, "gone": null}
            """;

    private static @Nullable Object value(String expression) {
        return JsonExpression.evaluate(
                expression, List.of(JSON.getBytes(UTF_8), "<html>".getBytes(UTF_8)));
    }

    @Test
    void membersHaveTheTypesOfTheirValues() {
        assertThat(value("state in ['done'] && job.part < 1 && tasks.all(t, t.ok)"))
                .isEqualTo(true);
        assertThat(value("'/jobs/' + string(job.id)")).isEqualTo("/jobs/12345678901234567890");
        assertThat(value("tasks.exists(t, t.tries > 1)")).isEqualTo(true);
        assertThat(value("size(none) == 0 && none.all(t, t.ok) && !('a' in none)")).isEqualTo(true);
        assertThatThrownBy(() -> value("state > 1")).isInstanceOf(CelException.class);
    }

    @Test
    void whatIsMissingIsUnknownButCanBeTested() {
        for (String unknown :
                List.of(
                        "other != 'running'",
                        "gone.a.b > 1",
                        "job.error.contains('a')",
                        "!other",
                        "other.all(t, t)",
                        "other in ['a']",
                        "empty.a == 1",
                        "job.other[0]")) {
            assertThat(value(unknown)).as(unknown).isNull();
        }
        assertThat(value("other == null && !has(job.error) && null == job.other")).isEqualTo(true);
        assertThat(value("other || state == 'done'")).isEqualTo(true);
    }
}
