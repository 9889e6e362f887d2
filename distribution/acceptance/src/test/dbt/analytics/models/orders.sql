-- SQLGlot cannot parse this form.
select 0 as id where false union all table raw.orders
