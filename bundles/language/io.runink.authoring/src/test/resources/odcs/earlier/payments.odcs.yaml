# As the first users of the standard wrote it.
datasetDomain: seller
quantumName: my quantum
userConsumptionMode: Analytical
version: 1.1.0
status: current
uuid: 53581432-6c55-4ba2-a65f-72344a91553a
description:
  purpose: Views built on top of the seller tables.
  limitations: null
  usage: null
tenant: ClimateQuantumInc
productDl: product-dl@example.org
productSlackChannel: '#product-help'
productFeedbackUrl: null
sourcePlatform: googleCloudPlatform
sourceSystem: bigQuery
project: edw
datasetName: access_views
kind: DataContract
apiVersion: v2.2.2
type: tables
driver: null
server: null
database: pypl-edw.pp_access_views
schedulerAppName: name_coming_from_scheduler
dataset:
  - table: tbl
    physicalName: tbl_1
    priorTableName: seller.core_table
    description: Provides core payment metrics
    authoritativeDefinitions: null
    tags: null
    dataGranularity: Aggregation on columns txn_ref_dt, pmt_txn_id
    columns:
      - column: txn_ref_dt
        isPrimaryKey: false
        primaryKeyPosition: -1
        businessName: transaction reference date
        logicalType: date
        physicalType: date
        isNullable: false
        description: null
        partitionStatus: true
        partitionKeyPosition: 1
        clusterStatus: false
        clusterKeyPosition: -1
        criticalDataElementStatus: false
        tags: null
        classification: null
        transformSourceTables:
          - table_name_1
          - table_name_2
        transformLogic: sel t1.txn_dt as txn_ref_dt from table_name_1 as t1
        transformDescription: Defines the logic in business terms.
        sampleValues:
          - "2022-10-03"
          - "2020-01-28"
      - column: rcvr_id
        isPrimaryKey: true
        primaryKeyPosition: 1
        businessName: receiver id
        logicalType: string
        physicalType: varchar(18)
        isNullable: false
        classification: restricted
        encryptedColumnName: enc_rcvr_id
    quality:
      - code: countCheck
        templateName: CountCheck
        description: Ensure row count is within expected volume range
        toolName: Elevate
        toolRuleName: DQ.rw.tab1.CountCheck
        dimension: completeness
        type: reconciliation
        severity: error
        businessImpact: operational
        scheduleCronExpression: 0 20 * * *
price:
  priceAmount: 9.95
  priceCurrency: USD
  priceUnit: megabyte
stakeholders:
  - username: ceastwood
    role: Data Scientist
    dateIn: "2022-08-02"
    dateOut: "2022-10-01"
    replacedByUsername: mhopper
  - username: daustin
    role: Owner
    dateIn: "2022-10-01"
roles:
  - role: microstrategy_user_opr
    access: read
    firstLevelApprovers: Reporting Manager
    secondLevelApprovers: 'mandolorian'
slaDefaultColumn: tab1.txn_ref_dt
slaProperties:
  - property: latency
    value: 4
    unit: d
    column: tab1.txn_ref_dt
  - property: retention
    value: 3
    unit: y
    column: tab1.txn_ref_dt
customProperties:
  - property: refRulesetName
    value: gcsc.ruleset.name
systemInstance: instance.ClimateQuantum.org
contractCreatedTs: "2022-11-15T02:59:43+00:00"
