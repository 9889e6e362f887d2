@contract("contracts/Shop.java")
@requires(cpu=0, memory="4") @requires(cpu="two", memory="64 MiB") @affinity
@affinity(label="=eu", apart=" ") @affinity(colocate_with="order")
Scenario: S
  @source("csv://orders.csv", contract="Order", name="orders", @requires("S"), @requires(memory=7))
  @sink("json://out.json", @requires(cpu="1e999999999"))
