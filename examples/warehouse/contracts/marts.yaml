# What the models expect of the orders. 'runi plan' stops a load that would violate it.
apiVersion: v3.1.0
kind: DataContract
id: marts
version: 1.0.0
status: active
team: { name: analytics }
schema:
  - name: raw_orders
    properties:
      - { name: order_id, logicalType: integer, primaryKey: true }
      - { name: customer_id, logicalType: integer, required: true }
      - { name: ordered_on, logicalType: date, required: true }
      - name: status
        logicalType: string
        required: true
        quality:
          - metric: invalidValues
            arguments: { validValues: [placed, shipped, canceled] }
            mustBe: 0
      - { name: updated_at, logicalType: timestamp }
