{{ config(materialized='view') }}
select count(*) as total from {{ ref('flaky') }}
