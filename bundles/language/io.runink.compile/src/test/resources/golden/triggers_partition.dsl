@contract("contracts/Shop.java")
@every(15m)
@runs(partition="day")
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
