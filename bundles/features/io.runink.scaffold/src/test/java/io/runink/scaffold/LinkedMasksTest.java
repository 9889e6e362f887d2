package io.runink.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.discover.Discovery.Protection;
import io.runink.scaffold.LinkedMasks.Column;
import io.runink.scaffold.LinkedMasks.Link;
import io.runink.scaffold.LinkedMasks.Selected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LinkedMasksTest {

    private static Column column(String text) {
        String[] parts = text.replaceAll("[^a-z._]", "").split("\\.", -1);
        return new Column(parts[0], parts[1]);
    }

    /**
     * A link is CHILD>PARENT, or CHILD~PARENT if it ignores case. The marks of a column are: ! it
     * is detected, # it is no string, * it is a key, = it is padded, - it is not selected, and ? it
     * could not be inspected.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a child             | b.x>a.x*!                   | a.x b.x     |         |
                    a chain             | c.x>b.x* b.x>a.x*!          | a.x b.x c.x |         |
                    a composite key     | b.n#>a.n#* b.x>a.x*!        | a.x b.x     |         |
                    a self reference    | a.y>a.x*!                   | a.x a.y     |         |
                    a cycle             | a.x>b.x b.x>c.x c.x!>a.x    | a.x b.x c.x |         |
                    a personal child    | b.x!>a.x* c.x>a.x           | a.x b.x c.x |         |
                    two parents         | c.x>a.x*! c.x>b.x*          | a.x b.x c.x |         |
                    nothing personal    | b.x~a.x* c.n#>a.n#*         |             |         |
                    equal padding       | b.x=>a.x=!                  | a.x b.x     |         |
                    other padding       | b.x>a.x=!                   | a.x b.x     |         | trailing spaces
                    a collation         | b.x~a.x!                    | a.x b.x     |         | differ in case
                    an omitted parent   | b.x>a.x-!                   | a.x b.x     |         | is not selected
                    an omitted link     | c.x>b.x- b.x>a.x!           | a.x b.x c.x |         | is not selected
                    an omitted child    | b.x-!>a.x*                  | a.x b.x     |         |
                    a harmless parent   | b.x>a.x-                    |             |         |
                    a hidden parent     | b.x>a.x-?                   |             |         | could not be inspected
                    a hidden number     | b.x#>a.x-?                  |             |         |
                    a numeric key       | c.x#>b.x# b.x>a.x#*!        |             | a.x b.x c.x |
                    a unique number     | b.x#>a.x#!                  | a.x b.x     |         | cannot be joined
                    an omitted number   | b.x#>a.x-!                  | a.x b.x     |         | cannot be joined
                    a calendar          | b.x#!>a.x#* c.x#>a.x        | b.x         |         | cannot be joined
                    a key of a child    | b.x#*>a.x#!                 | a.x         | b.x     | cannot be joined
                    differing types     | b.x#>a.x*!                  | a.x b.x     |         | cannot be joined
                    a surrogate key     | b.phone_id#!>a.id#*         |             | b.phone_id |
                    without its parent  | b.tax_id#!>a.id#-           | b.tax_id    |         | cannot be joined
                    """)
    void linkedColumnsShareTheirMaskOrTheirJoinIsReported(
            String name,
            String schema,
            @Nullable String masked,
            @Nullable String unmasked,
            @Nullable String doubt) {
        List<Link> links = new ArrayList<>();
        Map<Column, String> marks = new HashMap<>();
        for (String link : schema.split(" ", -1)) {
            String[] ends = link.split("[>~]", -1);
            links.add(new Link(column(ends[0]), column(ends[1]), link.contains(">")));
            Stream.of(ends).forEach(it -> marks.merge(column(it), it, String::concat));
        }
        Map<Column, Selected> selected = new HashMap<>();
        marks.forEach((column, it) ->
                selected.put(
                        column,
                        new Selected(
                                !it.contains("#"), it.contains("*"), it.contains("=") ? 9 : 0)));
        selected.keySet().removeAll(marked(marks, "-"));

        LinkedMasks masks =
                new LinkedMasks(links, selected, marked(marks, "!"), marked(marks, "?"));

        List<String> withMask = new ArrayList<>();
        List<String> withoutMask = new ArrayList<>();
        List<String> doubts = new ArrayList<>();
        for (String table : List.of("a", "b", "c")) {
            Protection protection = masks.protection(table, "k");
            for (String it : new TreeSet<>(protection.linked())) {
                (protection.unmasked().contains(it) ? withoutMask : withMask).add(table + "." + it);
            }
            doubts.addAll(masks.doubts(table));
        }
        assertThat(String.join(" ", withMask)).as(name).isEqualTo(Objects.toString(masked, ""));
        assertThat(String.join(" ", withoutMask)).isEqualTo(Objects.toString(unmasked, ""));
        if (doubt == null) {
            assertThat(doubts).isEmpty();
        } else {
            assertThat(doubts).singleElement().asString().contains(doubt);
        }
    }

    private static Set<Column> marked(Map<Column, String> marks, String mark) {
        return marks.entrySet().stream()
                .filter(it -> it.getValue().contains(mark))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({
        "users, public.users",
        "Users, public.Users",
        "crm.users, crm.users",
        "\"crm\".\"users\", crm.users",
        "orders, HR.ORDERS",
        "hr.orders, HR.ORDERS",
        "missing, missing"
    })
    void theTableOfAUriIsFoundInItsCatalog(String written, String listed) {
        List<String> names = List.of("HR.ORDERS", "crm.users", "public.Users", "public.users");

        assertThat(ForeignKeys.listedName(written, "public", names)).isEqualTo(listed);
    }
}
