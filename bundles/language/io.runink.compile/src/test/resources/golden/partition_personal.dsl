@contract("contracts/Labels.java")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people")
  @step("derive", domain="email", from="people", name="derived")
  @sink("csv://out/", mode="append", partition="domain", reveal=["email", "phone", "domain"])
