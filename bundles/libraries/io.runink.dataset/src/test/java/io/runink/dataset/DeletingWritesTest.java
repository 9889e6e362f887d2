package io.runink.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeletingWritesTest {
    private static final String TABLE = "postgres://db:5432/shop/mart.people";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE people AS TABLE a; DELETE FROM people; INSERT INTO people TABLE a",
                "-- It's rebuilt.\ntruncate table mart.other, \"mart\".\"people\" restart identity;",
                "/* swap */ DROP TABLE IF EXISTS shop.mart.people CASCADE; ALTER x",
                "create or replace table mart.people as\nselect * from a",
                "refresh materialized view concurrently mart.people"
            })
    void recognizesAScriptThatRemovesAllRows(String script) {
        assertThat(DeletingWrites.empties(script, TABLE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into mart.people table a on conflict (id) do update set x = excluded.x",
                "delete from mart.people where day = '2026-03-01'; insert into mart.people table a",
                "delete from mart.people using a",
                "truncate staging.people; truncate mart.other_people; drop table mart.people_new",
                "-- truncate mart.people;\nselect '; truncate mart.people;'",
                "do $$ begin if false then null; truncate mart.people; end if; end $$"
            })
    void anyOtherScriptMayRetainRows(String script) {
        assertThat(DeletingWrites.empties(script, TABLE)).isFalse();
    }
}
