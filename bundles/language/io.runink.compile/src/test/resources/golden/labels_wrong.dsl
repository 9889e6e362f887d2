@contract("contracts/Labels.java")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people")
  @sink("json://a.json", reveal=["emial"])
