@contract("contracts/Shop.java")
@cron("0 6 13 * 5", in="Europe/Berlin")
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
  Triggers:
    - late: all
    - by: 07:00
    - spread: 10m
  @runs(overlap="skip", priority="urgent", expires=90m)
