@contract("contracts/Flow.java")
Scenario: S
  @source("csv://out/trades/2*.csv", contract="Plain")
  @sink("csv://out/trades/", mode="append", name="own")
  @sink("csv://out/trades.csv", mode="append", name="file", from="source")
  @sink("csv://out/other.csv", mode="upsert", name="other", from="source")
  @dlq("json://out/trades/", mode="grow")
