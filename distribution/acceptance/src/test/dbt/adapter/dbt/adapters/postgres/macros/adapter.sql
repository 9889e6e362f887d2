{% macro postgres__current_timestamp() %} now() {% endmacro %}

{% macro postgres__create_schema(relation) %}
  {% call statement('schema') %} create schema if not exists {{ relation.schema }} {% endcall %}
{% endmacro %}

{% macro postgres__list_schemas(database) %}
  {{ return(run_query('select nspname from pg_namespace')) }}
{% endmacro %}

{% macro postgres__list_relations_without_caching(relation) %}
  {% set query %}
    select table_catalog, table_name, table_schema, lower(replace(table_type, 'BASE ', ''))
    from information_schema.tables where table_schema = '{{ relation.schema }}'
  {% endset %}
  {{ return(run_query(query)) }}
{% endmacro %}

{% macro postgres__get_columns_in_relation(relation) %}
  {% set query %}
    select attname, atttypid::regtype::text from pg_attribute
    where attrelid = to_regclass('{{ relation }}') and attnum > 0 order by attnum
  {% endset %}
  {{ return(sql_convert_columns_in_relation(run_query(query))) }}
{% endmacro %}

{% macro postgres__make_temp_relation(relation, suffix) %}
  {% set path = {'identifier': relation.identifier ~ suffix} %}
  {{ return(relation.incorporate(path=path).include(database=false, schema=false)) }}
{% endmacro %}

{% macro postgres__make_intermediate_relation(relation, suffix) %}
  {{ return(default__make_temp_relation(relation, suffix)) }}
{% endmacro %}

{# Appending makes a repeated batch visible. #}
{% macro postgres__get_incremental_microbatch_sql(arguments) %}
  {{ return(get_incremental_append_sql(arguments)) }}
{% endmacro %}
