@contract("contracts/Shop.java")
@every(dya, at="06:00", in="Europe/Berln") @cron("0 6 30 2 *")
Scenario: S
  @source("csv://orders.csv", contract="Order")
  @sink("json://out.json")
  @runs(late="lsat", overlap="", expires=0s, priority="1", by="7:00", partition="week")
  @runs(late="all", by=1ms)
