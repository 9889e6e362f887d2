{{ config(materialized='incremental', incremental_strategy='microbatch', unique_key='day',
          event_time='day', batch_size='day', begin=var('first')) }}
{% set day = model.batch.event_time_start.date() if model.batch else var('first') %}
select date '{{ day }}' as day, raw.gate('{{ day }}') as passed
