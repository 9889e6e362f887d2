apiVersion: v2.2.1
kind: DataContract
uuid: 7b1d5a7e-0c5f-4c35-b3a3-6d9f3ad4c6a1
version: "2"
status: current
type: tables
datasetName: readings
quantumName: weather
dataset:
  - table: readings
    columns:
      - { column: station, logicalType: Text, physicalType: varchar(20), isPrimaryKey: true, primaryKeyPosition: 1 }
      - { column: taken_at, logicalType: datetime, physicalType: timestamptz, isPrimaryKey: true, primaryKeyPosition: 2 }
      - { column: celsius, logicalType: decimal, physicalType: "decimal(5,2)", isNullable: true }
      - { column: samples, logicalType: long, physicalType: bigint, isNullable: false }
      - { column: checked, logicalType: bool, physicalType: bool }
