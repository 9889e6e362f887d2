apiVersion: v2.2.2
kind: DataContract
uuid: b
version: 1.2.3
status: current
type: tables
datasetName: air
quantumName: air
dataset:
  - table: air_quality
    columns:
      - column: unique_id
        logicalType: number
        physicalType: int
        isPrimaryKey: true
        quality:
          - templateName: NullCheck
            toolName: ClimateQuantumDataQualityPackage
            dimension: Completeness
            type: dataQuality
            severity: error
            businessImpact: operational
            customProperties:
              - property: FIELD_NAME
                value: null
              - property: COMPARISON_TYPE
                value: Greater than
      - column: data_value
        logicalType: double
        physicalType: float(3,2)
        quality:
          - templateName: RangeCheck
            toolName: ClimateQuantumDataQualityPackage
            toolRuleName: DQ.rw.air.RangeCheck
            dimension: validity
