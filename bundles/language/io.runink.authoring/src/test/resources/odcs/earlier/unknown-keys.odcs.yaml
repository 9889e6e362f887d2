zebra: first
apiVersion: v2.2.0
kind: DataContract
uuid: a
version: 1.0.0
status: draft
type: tables
datasetName: x
quantumName: x
ourOwnKey:
  nested: [1, 2, {deep: value}]
dataset:
  - table: things
    ourTableKey: 7
    columns:
      - column: thing
        logicalType: string
        physicalType: text
        ourColumnKey: true
another: last
