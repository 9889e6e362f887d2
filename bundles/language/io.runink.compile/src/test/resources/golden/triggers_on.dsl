@contract("contracts/Shop.java")
@on(file="csv://late/*.csv")
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
  Triggers:
    - when json://a.json and json://b.json are new
    - when csv://inbox/*.csv has settled for 30s
    - when settle is fired
