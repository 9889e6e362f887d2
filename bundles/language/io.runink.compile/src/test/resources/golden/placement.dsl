@contract("contracts/Shop.java")
@requires(cpu=2, memory="4GiB") @affinity(label="zone=eu") @affinity(apart="db")
@requires(label=["gpu", "zone=eu"], memory="512 MiB") @affinity("ssd", colocate_with=["orders", "sink"])
Scenario: S
  @source("csv://orders.csv", contract="Order", name="orders", @requires(cpu="0.5"))
  @sink("json://out.json", @affinity(label="ssd"))
