@contract("contracts/Shop.java")
@every(day, in="Europe/Berlin")
@on(hook="load", complete=true)
@on(dataset="json://a.json", complete="yes")
@on(dataset="json://b.json", in="Asia/Tokyo")
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
