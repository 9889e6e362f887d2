apiVersion: v3.1.0
kind: DataContract
id: shop
name: Shop
version: "1.4"
status: active
domain: sales
team:
  name: shop-data
schema:
  - name: customers
    id: customers_obj
    description: |
      Who buys. "Quotes", \u000a escapes and
      line ends are text in a comment.
    properties:
      - name: id
        logicalType: string
        primaryKey: true
        logicalTypeOptions: { minLength: 3, maxLength: 12, pattern: "C[0-9]+" }
      - name: e-mail
        logicalType: string
        classification: PII
        logicalTypeOptions: { format: email }
        customProperties:
          - { property: runink.mask, value: { masking: pseudonym, key: people, reveal: [ support ] } }
  - name: orders
    physicalType: table
    customProperties:
      - { property: runink.validates, value: CheckOrder }
      - { property: runink.purpose, value: billing }
      - { property: costCentre, value: 4711 }
    relationships:
      - { from: [ orders.customer, orders.country ], to: [ prices.customer, prices.country ] }
    properties:
      - name: order_no
        physicalName: ORDNR
        logicalType: integer
        required: true
        unique: true
        logicalTypeOptions: { format: u32, multipleOf: 10 }
      - name: customer
        logicalType: string
        required: true
        relationships:
          - to: schema/customers_obj/properties/id
        quality:
          - metric: missingValues
            arguments: { missingValues: [ "N/A", "-" ] }
            mustBeLessThan: 5
            unit: percent
      - name: country
        logicalType: string
        quality:
          - metric: invalidValues
            arguments: { validValues: [ CH, DE, "no", null ] }
            mustBe: 0
            severity: warning
      - name: ordered_at
        logicalType: timestamp
        logicalTypeOptions:
          minimum: "2020-01-01 00:00:00"
          exclusiveMaximum: "2030-01-01T00:00:00Z"
          defaultTimezone: Europe/Zurich
      - name: total
        logicalType: number
        physicalType: decimal(12,2)
        logicalTypeOptions: { minimum: 0, maximum: 99999.95, multipleOf: 0.05 }
        customProperties:
          - { property: runink.range, value: between }
          - { property: runink.onViolation, value: { type: fail-run, between: drop } }
          - { property: runink.budget, value: { between: 10 } }
      - name: year
        logicalType: integer
        quality:
          - { metric: invalidValues, arguments: { validValues: [ 2025, 2026 ] }, mustBe: 0 }
          - { metric: nullValues, mustBeLessOrEqualTo: 3 }
      - name: lines
        logicalType: array
        required: true
        items:
          logicalType: object
          required: true
          properties:
            - { name: sku, logicalType: string, required: true, logicalTypeOptions: { maxLength: 9 } }
            - { name: pieces, logicalType: integer, physicalType: smallint, logicalTypeOptions: { exclusiveMinimum: 0 } }
      - name: tags
        logicalType: array
        items: { logicalType: string, logicalTypeOptions: { maxLength: 20 } }
    quality:
      - { metric: rowCount, mustBeBetween: [ 1, 1000000 ], customProperties: [ { property: runink.between, value: inclusive } ] }
      - { metric: duplicateValues, arguments: { properties: [ customer, ordered_at ] }, mustBe: 0 }
      - type: sql
        name: No future orders
        query: select count(*) from {object} where ORDNR > 10 and ordered_at > now();
        mustBe: 0
        customProperties:
          - { property: runink.onViolation, value: hold-publish }
      - type: custom
        engine: runink
        implementation: { rule: check, id: cheap-is-small, value: "total < 10.0 || order_no > 0" }
      - type: custom
        engine: runink
        implementation: { rule: aggregate, value: sum(total), min: 0, max: "1e9" }
      - type: text
        description: Somebody looks at it on Mondays.
  - name: prices
    properties:
      - { name: customer, logicalType: string, primaryKey: true, primaryKeyPosition: 2 }
      - { name: country, logicalType: string, primaryKey: true, primaryKeyPosition: 1 }
