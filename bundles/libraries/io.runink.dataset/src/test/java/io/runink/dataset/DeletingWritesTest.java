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
                "truncate mart.people; insert into mart.people table a; select 1 from mart.people",
                "create or replace table mart.people as select * from raw.people",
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
                "drop table people; create temp table people(); insert into mart.people table a",
                "insert overwrite into mart.people deleting where (day = 1) select * from a",
                "create or replace table mart.people as select * from mart.people union table a",
                "create table old as table mart.people; truncate mart.people",
                "create table old as select * from people; truncate mart.people",
                "alter table mart.people rename to old; drop table if exists mart.people",
                "truncate staging.people; truncate mart.other_people; drop table mart.people_new",
                "-- truncate mart.people;\nselect '; truncate mart.people;'",
                "do $$ begin if false then null; truncate mart.people; end if; end $$"
            })
    void anyOtherScriptMayRetainRows(String script) {
        assertThat(DeletingWrites.empties(script, TABLE)).isFalse();
    }
}
