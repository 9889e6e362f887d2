@contract("contracts/Shop.java")
@on @on(settled=10s) @runs(spread=10m)
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
