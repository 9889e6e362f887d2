select id, raw.gate('flaky') as passed from {{ ref('contacts') }}
