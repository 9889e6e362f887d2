apiVersion: v3.1.0
kind: DataContract
id: public-2024-lines
version: "1.0.0"
status: active
schema:
  - name: Public2024Lines
    customProperties:
      - property: runink.id
        value: public-2024-lines
    properties:
      - name: line_no
        logicalType: integer
        required: true
        primaryKey: true
        primaryKeyPosition: 2
        logicalTypeOptions:
          format: i16
      - name: a_1
        description: "key: \"a\" \\u000a # b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b b"
        logicalType: integer
        required: true
        primaryKey: true
        primaryKeyPosition: 1
        logicalTypeOptions:
          format: i64
      - name: state
        logicalType: string
        required: true
        quality:
          - metric: invalidValues
            arguments:
              validValues:
                - "no"
                - "1.0"
                - "a: \"b\""
            mustBe: 0
      - name: e_mail
        description: Where invoices go.
        logicalType: string
        classification: personal
        unique: true
        logicalTypeOptions:
          maxLength: 80
        customProperties:
          - property: runink.mask
            value:
              masking: pseudonym
              key: people
      - name: c4
        logicalType: integer
        required: true
        logicalTypeOptions:
          format: i8
      - name: c5
        logicalType: integer
        required: true
        logicalTypeOptions:
          format: i32
      - name: c6
        logicalType: number
        required: true
        logicalTypeOptions:
          format: f32
      - name: c7
        logicalType: number
        physicalType: decimal(38,0)
        required: true
      - name: c8
        logicalType: string
        required: true
        customProperties:
          - property: runink.type
            value: bytes
      - name: c9
        logicalType: time
        required: true
