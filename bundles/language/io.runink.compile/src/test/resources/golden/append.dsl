@contract("contracts/Flow.java")
Scenario: S
  @source("csv://a.csv", contract="Plain")
  @sink("csv://out/trades/", mode="append")
  @dlq("json://out/rejected/", mode="append")
