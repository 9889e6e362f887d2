{{ config(materialized='incremental') }}
select {{ var('visits') + 1 }} as visits
