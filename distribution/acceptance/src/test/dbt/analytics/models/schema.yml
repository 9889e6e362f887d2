version: 2
sources:
  - name: raw
    tables:
      - name: customers
        config:
          loaded_at_field: now() - interval '2 days'
          freshness:
            warn_after: {count: 1, period: day}
        columns:
          - name: id
            data_tests:
              - not_null: {name: source_ids}
models:
  - name: orders
    columns:
      - name: id
        data_tests:
          - unique: {name: unique_orders}
  - name: flaky
    columns:
      - name: id
        data_tests:
          - relationships:
              name: two_parents
              arguments: {to: "ref('contacts')", field: id}
unit_tests:
  - name: counts_rows
    model: totals
    given:
      - input: ref('flaky')
        rows: [{id: 1}]
    expect:
      rows: [{total: 1}]
