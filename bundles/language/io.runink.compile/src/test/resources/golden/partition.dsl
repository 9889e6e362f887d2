@contract("contracts/Flow.java")
Scenario: S
  @source("csv://in/{day}.csv", contract="Plain")
  @step("filter", "date('{day}') > date('2020-01-01')", name="recent")
  @sink("csv://out/{day}.csv")
