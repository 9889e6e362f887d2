package io.runink.support.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.RunCause;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.BookmarkMode;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunAttributesTest {

    /** Every entry that version 1.1.0 writes, with a source and a key of a later version. */
    private static final SortedMap<String, String> STORED = new TreeMap<>();

    static {
        STORED.putAll(
                Map.of(
                        "/trigger",
                        "manual",
                        "/user",
                        "ann",
                        "/lineage",
                        "r1",
                        "/revision",
                        "7",
                        "/purpose",
                        "audit",
                        "/settings/acme",
                        "a=1\nb=x=y\n",
                        "orders",
                        "2026-01-01"));
        STORED.putAll(
                Map.of(
                        "/RESTART",
                        "",
                        "/other-values",
                        "",
                        "/one-off",
                        "",
                        "/new-slices",
                        "",
                        "/exclusive",
                        "",
                        "/later",
                        "x"));
    }

    private static final RunSettings SETTINGS =
            new RunSettings(new TreeMap<>(Map.of("acme/a", "1", "acme/b", "x=y")));

    @Test
    void theStoredFormIsThatOfTheLastRelease() {
        RunAttributes written =
                RunAttributes.rereading(new TreeMap<>(Map.of("orders", "2026-01-01")))
                        .withBookmarkMode(BookmarkMode.RESTART)
                        .withCause(new RunCause(RunCause.Kind.MANUAL, "ann"))
                        .withSharedLineage("r1")
                        .withRevision("7")
                        .withPurpose(InternalPurpose.AUDIT)
                        .withSettings(SETTINGS)
                        .withOtherValues()
                        .asOneOff();

        assertThat(STORED)
                .containsAllEntriesOf(written.entries())
                .hasSize(written.entries().size() + 3);
    }

    @Test
    void theEntriesOfTheLastReleaseAreRead() {
        RunAttributes read = new RunAttributes(STORED);

        assertThat(read.rereads()).containsOnly(Map.entry("orders", "2026-01-01"));
        assertThat(read.settings()).isEqualTo(SETTINGS);
        assertThat(read.purpose()).contains(InternalPurpose.AUDIT);
        assertThat(read.sharedLineage() + read.revision()).isEqualTo("r17");
        assertThat(read)
                .matches(it ->
                        it.restarts()
                                && it.continuous()
                                && it.exclusive()
                                && it.newSlices()
                                && it.oneOff());
        assertThat(RunAttributes.NONE)
                .matches(it ->
                        !it.goesBack()
                                && !it.continuous()
                                && !it.exclusive()
                                && !it.newSlices()
                                && !it.oneOff()
                                && !it.internal());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # key,          stored, assigned, retried
                    orders,         true,   true,     true
                    /later,         true,   true,     true
                    /RESTART,       true,   true,     true
                    /other-values,  true,   true,     true
                    /new-slices,    true,   true,     true
                    /one-off,       true,   true,     true
                    /trigger,       true,   false,    false
                    /user,          true,   false,    false
                    /lineage,       true,   false,    false
                    /revision,      true,   false,    false
                    /purpose,       true,   false,    false
                    /settings/acme, true,   false,    false
                    /exclusive,     false,  false,    false
                    """)
    void eachCopyHasTheDeclaredEntries(
            String key, boolean stored, boolean assigned, boolean retried) {
        RunAttributes all = new RunAttributes(STORED);

        assertThat(
                        Stream.of(all.forStorage(), all.forAssignment(), all.forRetry())
                                .map(it -> it.entries().containsKey(key)))
                .containsExactly(stored, assigned, retried);
    }

    @Test
    void newSettingsReplaceThoseOfAllPlugins() {
        RunSettings other = new RunSettings(new TreeMap<>(Map.of("other/c", "2")));

        assertThat(new RunAttributes(STORED).withSettings(other).settings()).isEqualTo(other);
    }
}
