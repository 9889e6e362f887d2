select id, lower(email) as contact, to_jsonb(c) as whole from {{ ref('base') }} c
