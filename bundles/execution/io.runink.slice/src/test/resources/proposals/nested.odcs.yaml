apiVersion: v3.1.0
kind: DataContract
id: data
version: "1.0.0"
status: active
schema:
  - name: Data
    properties:
      - name: id
        description: from 1 to 2
        logicalType: integer
        required: true
        logicalTypeOptions:
          format: i64
      - name: buyer
        logicalType: object
        classification: personal
        required: true
        properties:
          - name: full_name
            logicalType: string
          - name: email
            logicalType: string
      - name: tags
        logicalType: array
        required: true
        items:
          logicalType: string
      - name: lines
        logicalType: array
        required: true
        items:
          logicalType: object
          properties:
            - name: sku
              logicalType: string
            - name: price
              description: from 1.50 to 2.25
              logicalType: number
              physicalType: decimal(18,2)
            - name: sizes
              logicalType: array
              items:
                logicalType: array
                items:
                  logicalType: integer
                  logicalTypeOptions:
                    format: i64
      - name: rates
        logicalType: array
        required: true
        items:
          logicalType: number
          physicalType: decimal(18,2)
