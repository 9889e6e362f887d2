kind: DataContract
uuid: 0e6a6c1e-1f0a-4f5a-9d0e-8a3f0f6f7b10
version: 1.0.0
status: test
type: tables
datasetName: countries
quantumName: reference data
dataset:
  - table: countries
    columns:
      - column: code
        logicalType: string
        physicalType: char(2)
        isUnique: true
        isNullable: false
      - column: name
        logicalType: string
        physicalType: varchar(80)
